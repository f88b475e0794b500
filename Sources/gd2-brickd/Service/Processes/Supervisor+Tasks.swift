import Feature
import GlusterModel
import StoreMirror
import VolumeData

/// Handles daemons that exit after finishing a volume's task.
extension Supervisor {
    func isDone(_ process: DesiredProcess) -> Bool {
        guard let task = process.task, case .daemon(let kind, let volume?) = process.role else {
            return false
        }
        return finishedTasks.answer(to: task, kind, of: volume) != nil
    }

    /// The kind under which a finished ``DirectoryWalk`` is recorded.
    private static let walk = "directory-walk"

    /// A rebalance process visits only the directories that DHT lists, so it starts after this
    /// node's directories have been created on all sets.
    func awaitsWalk(_ process: DesiredProcess) -> Bool {
        guard case .daemon(RebalanceDaemon.kind, let volume?) = process.role,
            let task = process.task
        else { return false }
        return finishedTasks.answer(to: task, Self.walk, of: volume)?["key"] != process.key
    }

    func hasRebalanceProcess(_ volume: VolumeID) -> Bool {
        slots[.daemon(kind: RebalanceDaemon.kind, volume)]?.machine.isDown == false
    }

    func finishWalk(of volume: Volume, unreadable: String?) throws {
        guard let task = RebalanceDaemon().task(of: volume) else { return }
        defer { update(cluster, changed: [volume.id]) }
        var result = ["key": ProcessPlan.key(RebalanceDaemon(), volume)]
        result[DirectoryWalks.unreadableKey] = unreadable
        try finishedTasks.add(
            result, to: task, Self.walk, of: volume.id,
            among: cluster.volumes.keys)
    }

    /// Returns the result that the `kind` daemon reported for the volume's task, or nil if the task
    /// has not finished.
    func finishedTask(_ kind: String, of volume: Volume) -> [String: String]? {
        volume.head.tasks?[kind].flatMap {
            finishedTasks.answer(to: $0, kind, of: volume.id)
        }
    }

    /// Records the result that the process reports before it exits.
    func finishTask(_ kind: String, of volume: VolumeID, answer: [String: String]) throws {
        guard let slot = slots[.daemon(kind: kind, volume)], let task = slot.desired.task else {
            return
        }
        var answer = answer
        answer[DirectoryWalks.unreadableKey] =
            finishedTasks.answer(to: task, Self.walk, of: volume)?[DirectoryWalks.unreadableKey]
        try finishedTasks.add(answer, to: task, kind, of: volume, among: cluster.volumes.keys)
        update(cluster, changed: [volume])
    }
}
