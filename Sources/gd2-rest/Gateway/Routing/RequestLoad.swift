import Formats
import GD2Error
import RESTControl
import Synchronization

/// Limits the requests that are in progress. Callers on the network have a limit of their own, so
/// that they can't lock out an administrator on the node.
final class RequestLoad: Sendable {
    /// The number of running requests, keyed by whether the caller is local.
    private let running = Mutex<[Bool: Int]>([:])
    private let limit: Int

    init(atMost limit: Int = Limits.requestsAtOnce) { self.limit = limit }

    func admitting<Value>(_ caller: Caller, _ body: () async throws -> Value) async throws -> Value
    {
        let count = running.withLock { running in
            running[caller.isLocal, default: 0] += 1
            return running[caller.isLocal, default: 0]
        }
        defer { running.withLock { $0[caller.isLocal, default: 0] -= 1 } }
        guard count <= limit else {
            throw GD2Error(
                .tooManyRequests,
                "gd2-rest is busy with \(limit.counted("other request")), so nothing was changed; "
                    + "try again"
            )
        }
        return try await body()
    }
}
