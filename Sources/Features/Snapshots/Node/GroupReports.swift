import Disks
import Feature
import GD2Error
import Synchronization

/// Lets concurrent queries share one run of `lvs`, because health checks query all volumes at once.
/// A caller gets only the result of a run that started after its call, so no result is outdated.
final class GroupReports: Sendable {
    private struct State {
        var calls = 0
        /// By group, the last result and the number of calls that were made before its run.
        var results: [String: (calls: Int, volumes: [String: LogicalVolume])] = [:]
    }

    private let state = Mutex(State())
    private let runs = KeyedLock<String>()

    var callCount: Int { state.withLock { $0.calls } }

    func volumes(of group: String, on node: any NodeTools) async throws(GD2Error)
        -> [String: LogicalVolume]
    {
        let call = state.withLock { state in
            state.calls += 1
            return state.calls
        }
        return try await runs.run(for: group) {
            () async throws(GD2Error) -> [String: LogicalVolume] in
            let (calls, last) = state.withLock { ($0.calls, $0.results[group]) }
            if let last, last.calls >= call { return last.volumes }
            let volumes = try await VolumeGroup(group, on: node).volumes()
            state.withLock { $0.results[group] = (calls, volumes) }
            return volumes
        }
    }
}
