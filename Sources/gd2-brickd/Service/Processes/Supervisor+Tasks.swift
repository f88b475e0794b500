import GlusterModel
import StoreMirror

/// Handles daemons that exit after finishing a volume's task.
extension Supervisor {
    func isDone(_ process: DesiredProcess) -> Bool {
        guard let task = process.task, case .daemon(let kind, let volume?) = process.role else {
            return false
        }
        return finishedTasks.answer(to: task, kind, of: volume) != nil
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
        try finishedTasks.add(answer, to: task, kind, of: volume, among: cluster.volumes.keys)
        update(cluster, changed: [volume])
    }
}
