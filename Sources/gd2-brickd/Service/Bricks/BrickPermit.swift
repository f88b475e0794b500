import GlusterModel
import Logging
import StoreAPI

/// Prevents a cloned machine from starting the original node's bricks, if the local gd2-store
/// detects the clone in time (docs/operators/nodes.md). If gd2-store does not respond, the
/// bricks start. This check never stops running bricks.
struct BrickPermit: Sendable {
    /// Requests this node's identity from gd2-store. On a clone it throws `StoreError.denied`,
    /// which root never receives for any other reason.
    let ask: @Sendable () async throws -> StoreIdentity
    let log: Logger
    var timeout = Limits.permitWait
    var retry = Limits.permitRetry

    private enum Answer: Sendable {
        case permitted
        case refused(String)
        case none
    }

    /// Returns when bricks may be started, or when the task is cancelled.
    func wait() async {
        guard case .refused(let why) = await firstAnswer() else { return }
        log.error("refusing to start bricks", metadata: ["error": "\(why)"])
        while !Task.isCancelled {
            try? await Task.sleep(for: retry)
            if case .permitted = await answer() { break }
        }
        log.notice("bricks are now allowed to start")
    }

    /// Returns `none` if gd2-store does not respond before the timeout.
    private func firstAnswer() async -> Answer {
        await withTaskGroup(of: Answer.self) { group in
            group.addTask {
                while !Task.isCancelled {
                    let answer = await answer()
                    if case .none = answer {
                        try? await Task.sleep(for: retry)
                        continue
                    }
                    return answer
                }
                return .none
            }
            group.addTask {
                try? await Task.sleep(for: timeout)
                return .none
            }
            defer { group.cancelAll() }
            return await group.next() ?? .none
        }
    }

    private func answer() async -> Answer {
        do {
            _ = try await ask()
            return .permitted
        } catch StoreError.denied(let why) {
            return .refused(why)
        } catch { return .none }
    }
}
