import Feature
import GlusterModel
import HostSystem
import StoreAPI
import StoreMirror
import VolumeData

/// Handles daemons that exit after finishing a volume's task.
extension Supervisor {
    func isDone(_ process: DesiredProcess) -> Bool {
        guard case .daemon(let daemon, let volumes) = process.program,
            let kind = daemon.oneTimeTaskKind, let volume = volumes.first
        else { return false }
        return finishedTask(kind, of: volume) != nil
    }

    /// A task that an older version wrote has no epoch. If `state` begins an epoch, records such
    /// tasks as belonging to an earlier one.
    func recordEarlierTasks(in state: ClusterState) {
        guard let old = cluster.identity?.epoch, let new = state.identity?.epoch, old < new else {
            return
        }
        for volume in state.volumes.values {
            for process in plan.processes(of: volume) {
                guard case .daemon(let daemon, _) = process.program,
                    let kind = daemon.oneTimeTaskKind, let task = volume.head.tasks?[kind],
                    task.epoch == nil
                else { continue }
                _ = attempt("record a stopped task of", "\(volume.name)") {
                    try finishedTasks.add(
                        [:], to: task, Self.earlier(kind), of: volume.id, among: state.volumes.keys)
                }
            }
        }
    }

    private static func earlier(_ kind: String) -> String { "earlier-\(kind)" }

    private func isFromEarlierEpoch(_ task: VolumeTask, _ kind: String, of id: VolumeID) -> Bool {
        if let started = task.epoch, let now = cluster.identity?.epoch, started < now {
            return true
        }
        // A task without an epoch gets the current one when it is rewritten.
        return finishedTasks.answer(to: task, Self.earlier(kind), of: id) != nil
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
    /// has not finished. An unfinished task from an earlier epoch counts as stopped.
    func finishedTask(_ kind: String, of volume: Volume) -> [String: String]? {
        guard let task = volume.head.tasks?[kind] else { return nil }
        let answer = finishedTasks.answer(to: task, kind, of: volume.id)
        guard !task.isStopped, isFromEarlierEpoch(task, kind, of: volume.id) else { return answer }
        // A completed brick removal may have been stopped later, and its bricks used again.
        if task.leaving == nil, let answer { return answer }
        return RebalanceReport.earlierEpochAnswer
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
