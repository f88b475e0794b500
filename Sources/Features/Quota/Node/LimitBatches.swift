import BrickFormat
import Disks
import GD2Error
import GlusterModel
import Synchronization

/// Combines concurrent changes to a volume's limits. Applying limits starts a client, which takes
/// about half a second, so all requests that arrive during one run share the next run.
final class LimitBatches: Sendable {
    /// The GFIDs whose limits could not be applied, each with the reason.
    typealias Problems = [String: String]

    private struct Request {
        var volume: VolumeID
        var limits: [String: QuotaLimits]
        var result: Result<Problems, GD2Error>?
    }

    /// The requests are keyed by their order of arrival.
    private let state = Mutex<(count: Int, requests: [Int: Request])>((0, [:]))
    private let turns = KeyedLock<VolumeID>()

    var waitingCount: Int { state.withLock { $0.requests.count } }

    func apply(
        _ limits: [String: QuotaLimits], to volume: VolumeID,
        run: ([String: QuotaLimits]) async throws(GD2Error) -> Problems
    ) async throws(GD2Error) -> Problems {
        let number = state.withLock { state in
            state.count += 1
            state.requests[state.count] = Request(volume: volume, limits: limits)
            return state.count
        }
        defer { state.withLock { $0.requests[number] = nil } }
        let problems = try await turns.run(for: volume) { () throws(GD2Error) in
            if let result = state.withLock({ $0.requests[number]?.result }) {
                return try result.get()
            }
            return try await runBatch(of: volume, run).get()
        }
        return problems.filter { limits[$0.key] != nil }
    }

    private func runBatch(
        of volume: VolumeID, _ run: ([String: QuotaLimits]) async throws(GD2Error) -> Problems
    ) async -> Result<Problems, GD2Error> {
        let batch = state.withLock { $0.requests }
            .filter { $0.value.volume == volume && $0.value.result == nil }
            .sorted { $0.key < $1.key }
        let limits = Dictionary(batch.flatMap(\.value.limits)) { _, later in later }
        let result: Result<Problems, GD2Error>
        do { result = .success(try await run(limits)) } catch { result = .failure(error) }
        // If this request was cancelled, the others need a run of their own.
        guard !Task.isCancelled else { return result }
        state.withLock { state in
            for (number, _) in batch { state.requests[number]?.result = result }
        }
        return result
    }
}
