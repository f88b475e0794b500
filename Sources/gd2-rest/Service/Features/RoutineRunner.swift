import Feature
import GD2Error
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror

/// Runs the features' routines, one after the other.
struct RoutineRunner: Service {
    let features: [Feature]
    let core: FeatureCore
    let mirror: StoreMirror
    let log: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var failures: [String: String] = [:]
            while (try? await Task.sleep(for: Limits.routineEvery)) != nil {
                let view = mirror.view
                guard view.freshness == .current, let node = view.identity?.peer else { continue }
                if core.volumes.cluster.current.peers.values.contains(where: \.isUnderGlusterd) {
                    continue
                }
                for feature in features {
                    guard let routine = feature.routine else { continue }
                    let failure = await failure(of: routine, on: node)
                    if let failure, failure != failures[feature.name] {
                        log.warning(
                            "routine fails",
                            metadata: ["feature": "\(feature.name)", "error": "\(failure)"])
                    }
                    failures[feature.name] = failure
                }
            }
        }
    }

    private func failure(of routine: any Routine, on node: PeerID) async -> String? {
        do throws(GD2Error) { try await routine.run(on: node, core) } catch { return error.message }
        return nil
    }
}
