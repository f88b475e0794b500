import Feature
import GD2Error
import GlusterModel
import Processes
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization

/// Lists the bricks and daemons on this node that are not using their current volfiles. A process
/// that has accepted them is not probed again until one of its volumes changes.
final class VolfileCheck: Sendable {
    private struct Known {
        var revision: Int64
        var outcome: VolfileProbe.Outcome
        /// When this outcome was first seen.
        var since = ContinuousClock.now
        /// True once a command has reported this outcome. `doctor` must then report it too.
        var isReported = false

        var isOverdue: Bool { isReported || since.duration(to: .now) > Limits.unconfirmedGrace }

        var isFinal: Bool {
            if case .rejected(_, let isFinal) = outcome { isFinal } else { outcome == .accepted }
        }
    }

    private let supervisor: Supervisor
    private let pmap: PmapCall
    /// By pid.
    private let known = Mutex<[Int32: Known]>([:])

    init(supervisor: Supervisor, pmap: PmapCall) {
        self.supervisor = supervisor
        self.pmap = pmap
    }

    var handler: NodeHandler {
        NodeHandler(VolfileCalls.problems) { subject, _ throws(GD2Error) in
            try await self.problems(subject)
        }
    }

    /// Returns a clause for each running server that has not confirmed its current volfile.
    func outdatedServers() async -> [String] {
        let deadline = ContinuousClock.now + VolfileCalls.Subject().timeLimit
        let (cluster, processes) = await (supervisor.cluster, supervisor.processesWithVolfiles)
        let confirmed: [ProcessRole] = await processes.shuffled().gather(
            atOnce: Limits.probesAtOnce
        ) { pid, parts in
            guard parts.contains(where: { $0.served != nil }),
                let process = ProcessTable.process(pid), let log = process.value(after: "-l"),
                let result = await self.check(process, parts, log, cluster, until: deadline),
                result.outcome == .accepted
            else { return [] }
            return parts.map(\.role)
        }
        return await supervisor.runningServers(except: Set(confirmed)).map {
            "\($0.title(on: cluster.selfPeer?.name ?? "")) has not applied its volfile "
                + "(restart it if this lasts)"
        }
    }

    /// Waits for the change to arrive, and for the processes that it starts or stops.
    private func settle(_ volume: VolumeID, _ subject: VolfileCalls.Subject) async throws(GD2Error)
    {
        let deadline = ContinuousClock.now + subject.settleLimit
        let isApplied: @Sendable (ClusterState) -> Bool = { cluster in
            if let wanted = subject.epoch, let epoch = cluster.identity?.epoch, epoch < wanted {
                return false
            }
            if subject.isDeleted == true { return cluster.volumes[volume] == nil }
            return (cluster.volumeRevisions[volume] ?? 0) >= subject.revision
        }
        // The request usually arrives just before the view, so polling would delay most commands.
        await supervisor.waitForState(within: subject.settleLimit, where: isApplied)
        while true {
            let hasChange = isApplied(await supervisor.cluster)
            if hasChange, await supervisor.isSettled(volume) { return }
            guard ContinuousClock.now < deadline,
                (try? await supervisor.host.sleep(for: Limits.confirmationPoll)) != nil
            else {
                if hasChange { return }
                throw GD2Error(.timedOut, "the node has not received the change yet")
            }
        }
    }

    private func problems(_ subject: VolfileCalls.Subject) async throws(GD2Error)
        -> [VolfileProblem]
    {
        if let volume = subject.volume {
            try await settle(volume, subject)
            guard await supervisor.cluster.volumes[volume]?.head.state == .started else {
                return []
            }
        }
        let deadline = ContinuousClock.now + subject.timeLimit
        let (cluster, processes) = await (supervisor.cluster, supervisor.processesWithVolfiles)
        let offline = await supervisor.offlineProblems(of: subject.volume)
        known.withLock { $0 = $0.filter { processes[$0.key] != nil } }
        // A large node may need several calls, so probe in a different order each time.
        let online: [VolfileProblem] = await processes.shuffled().gather(
            atOnce: Limits.probesAtOnce
        ) { pid, parts in
            let wanted = parts.filter { subject.volume.map($0.volumes.contains) ?? true }
            guard !wanted.isEmpty, let process = ProcessTable.process(pid),
                let log = process.value(after: "-l"),
                let result = await self.check(process, parts, log, cluster, until: deadline),
                subject.volume != nil || result.outcome != .unconfirmed || result.isOverdue
            else { return [] }
            if subject.volume != nil, result.outcome == .unconfirmed {
                self.known.withLock { $0[pid]?.isReported = true }
            }
            return wanted.compactMap { part in
                let volume = (subject.volume ?? part.volumes.first).flatMap { cluster.volumes[$0] }
                return volume.flatMap {
                    result.outcome.problem(of: part, $0.name, cluster.selfPeer?.name ?? "", log)
                }
            }
        }
        return online + offline
    }

    private func check(
        _ process: ProcessTable.Entry, _ parts: [DesiredProcess], _ log: String,
        _ cluster: ClusterState, until deadline: ContinuousClock.Instant
    ) async -> Known? {
        let revisions = parts.flatMap(\.volumes).map { ($0, cluster.volumeRevisions[$0] ?? 0) }
        guard let (volume, revision) = revisions.max(by: { $0.1 < $1.1 }) else { return nil }
        let last = known.withLock { $0[process.pid] }.flatMap { $0.revision == revision ? $0 : nil }
        if let last, last.isFinal { return last }
        guard ContinuousClock.now < deadline else {
            return last ?? Known(revision: revision, outcome: .unconfirmed)
        }
        let probe = VolfileProbe(logFile: log, volfiles: parts.count, deadline: deadline) {
            [pmap] in
            await pmap.refetch(
                pid: process.pid, volfile: process.value(after: "--volfile-id") ?? "", of: volume,
                revision: revision)
        }
        let new = await Known(revision: revision, outcome: probe.run())
        if new.outcome == last?.outcome { return last }
        known.withLock { $0[process.pid] = new }
        return new
    }
}

extension VolfileProbe.Outcome {
    fileprivate func problem(
        of process: DesiredProcess, _ volume: VolumeName, _ node: String, _ log: String
    ) -> VolfileProblem? {
        let name = process.title(on: node)
        let (kind, text): (VolfileProblem.Kind, String)
        switch self {
        case .accepted: return nil
        case .needsRestart: (kind, text) = (.needsRestart, "must restart to apply the new options")
        case .unconfirmed:
            (kind, text) = (.unconfirmed, "has not confirmed that it applied the new options")
        case .rejected(let cause, _):
            let detail = cause.map { $0 + "; " } ?? ""
            (kind, text) = (.rejected, "rejected the new options (\(detail)see \(log))")
        }
        return VolfileProblem(kind, volume: "\(volume)", node: node, message: "\(name) \(text)")
    }
}

extension DesiredProcess {
    fileprivate var hasVolfile: Bool { isGlusterFS && task == nil }

    fileprivate func title(on node: String) -> String {
        switch program {
        case .brick(let brick, _): "brick \(node):\(brick.path)"
        case .daemon(let daemon, _): "the \(daemon.title) on \(node)"
        }
    }
}

extension SupervisedProcess {
    /// True while the process is stopping or starting, unless its last start failed.
    var isInTransition: Bool {
        switch phase {
        case .spawning, .starting(_, .some): failures == 0
        case .stopping: true
        case .down, .online, .starting(_, .none): false
        }
    }
}

extension Supervisor {
    /// Returns as soon as the applied state satisfies `condition`, or after `limit`.
    func waitForState(
        within limit: Duration, where condition: @escaping @Sendable (ClusterState) -> Bool
    ) async {
        if condition(cluster) { return }
        let (host, updates) = (self.host, changes())
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                for await _ in updates {
                    let state = await self.cluster
                    if condition(state) { return }
                }
            }
            group.addTask { try? await host.sleep(for: limit) }
            await group.next()
            group.cancelAll()
        }
    }

    /// Checks all node-wide daemons, because a retiring daemon still lists its previous volumes.
    fileprivate func isSettled(_ volume: VolumeID) -> Bool {
        slots.roles(of: volume).union(slots.roles(of: nil)).allSatisfy { role in
            guard let slot = slots[role], slot.desired.hasVolfile else { return true }
            return !slot.isRetiring && !slot.machine.isInTransition
        }
    }

    /// Names the processes that should be online and are not. `doctor` has its own findings for
    /// them, so the list is empty without a volume.
    fileprivate func offlineProblems(of id: VolumeID?) -> [VolfileProblem] {
        guard let id, let volume = cluster.volumes[id] else { return [] }
        let node = cluster.selfPeer?.name ?? ""
        return slots.serving(id).compactMap { slot -> VolfileProblem? in
            if case .online = slot.machine.phase { return nil }
            guard slot.desired.hasVolfile, slot.desired.isUp, slot.machine.isWanted,
                slot.removedAt == nil
            else { return nil }
            return VolfileProblem(
                .unconfirmed, volume: "\(volume.name)", node: node,
                message: "\(slot.desired.title(on: node)) is offline and will apply the new "
                    + "options when it starts")
        }
    }

    fileprivate func runningServers(except roles: Set<ProcessRole>) -> [DesiredProcess] {
        slots.live.filter { !roles.contains($0.role) && !$0.slot.machine.isDown }
            .map(\.slot.desired).filter { $0.served != nil }
    }

    /// What each pid runs. Omits tasks, and processes that are about to stop or restart.
    fileprivate var processesWithVolfiles: [Int32: [DesiredProcess]] {
        slots.live.map(\.slot).reduce(into: [:]) { processes, slot in
            guard case .online(let pid, _) = slot.machine.phase, slot.desired.hasVolfile,
                !slot.isRetiring, slot.removedAt == nil,
                slot.shared == nil || !needsRestart(slot)
            else { return }
            processes[pid, default: []].append(slot.desired)
        }
    }
}
