import GlusterModel
import StoreMirror

/// Daemons that end when they have done a volume's task.
extension Supervisor {
    func isDone(_ process: DesiredProcess) -> Bool {
        guard let task = process.task, case .daemon(let kind, let volume?) = process.role else {
            return false
        }
        return finishedTasks.answer(to: task, kind, of: volume) != nil
    }

    /// What a daemon of `kind` said at the end of the volume's task; nil: it has not ended.
    func finishedTask(_ kind: String, of volume: Volume) -> [String: String]? {
        volume.head.tasks?[kind].flatMap {
            finishedTasks.answer(to: $0, kind, of: volume.id)
        }
    }

    /// The process says so before it ends.
    func finishTask(_ kind: String, of volume: VolumeID, answer: [String: String]) throws {
        guard let slot = slots[.daemon(kind: kind, volume)], let task = slot.desired.task else {
            return
        }
        try finishedTasks.add(answer, to: task, kind, of: volume, among: cluster.volumes.keys)
        update(cluster, changed: [volume])
    }
}
