import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Enables and disables the write barrier, for snapshots that other tools take.
enum BarrierRoutes {
    static let all = [route(API.barrierEnable, isUp: true), route(API.barrierDisable, isUp: false)]

    private static func route(_ route: APIRoute<String, Void, Void>, isUp: Bool) -> FeatureRoute {
        route.change(
            plan: { call, core in
                let name = try await core.startedVolume(call.volume).name
                return DryRunInfo(changes: [
                    PendingChange(
                        isUp ? .start : .stop, "volume/\(name)",
                        "the write barrier on volume \(name) would be "
                            + (isUp ? "enabled" : "disabled"))
                ])
            },
            answer: { call, core in
                try await set(
                    isUp, isExclusive: isUp && call.query["exclusive"] == "true",
                    of: core.startedVolume(call.volume), core)
            })
    }

    private static func set(
        _ isUp: Bool, isExclusive: Bool, of volume: Volume, _ core: any VolumeCore
    ) async throws {
        let peers = Set(volume.topology.bricks.map(\.peer))
        var request = SnapshotCalls.BarrierRequest(volume: volume.id, isUp: isUp)
        request.isExclusive = isExclusive
        let answers = await core.perform(SnapshotCalls.barrier, request, on: peers)
        guard !answers.values.contains(where: { (try? $0.get()) == false }) else {
            throw GD2Error(
                .conflict, "the write barrier on volume \(volume.name) is already enabled")
        }
        do {
            try core.requireAll(
                answers,
                or:
                    "the write barrier on volume \(volume.name) "
                    + "\(isUp ? "could not be enabled" : "may have been released too early")"
            )
        } catch {
            if isUp {
                _ = await core.perform(
                    SnapshotCalls.barrier, .init(volume: volume.id, isUp: false), on: peers)
            }
            throw GD2Error(.conflict, error.message)
        }
    }
}
