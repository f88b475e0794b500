import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Roles
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Transaction

/// Keeps this node's jobs that follow a volume's task or a workflow up to date, and ends them. The
/// work itself does not depend on it. The job of a task moves to the node that the planner chooses.
struct TaskJobs: Service {
    let features: [Feature]
    let core: FeatureCore
    private var keeper: JobKeeper { core.volumes.jobs }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var turns = 0
            for await _ in keeper.mirror.changes() {
                while (try? await Task.sleep(for: Limits.taskPause)) != nil,
                    await turn(plans: turns.isMultiple(of: Limits.taskTurnsPerPlan))
                { turns += 1 }
            }
        }
    }

    /// Whether there are any that this node has or could get.
    private func turn(plans: Bool) async -> Bool {
        let view = keeper.mirror.view
        let open = keeper.reader.records(view).filter { $0.task != nil && !$0.state.hasEnded }
        guard !open.isEmpty, let node = view.identity?.peer else { return false }
        let (own, state) = (core.volumes.session.now?.id, core.volumes.cluster.current)
        let near = open.filter { job in
            let volume = job.task?.volume.flatMap { state.volumes[$0] }
            return job.owner != own && volume?.bricks(of: node).isEmpty == false
        }
        if plans, !near.isEmpty, view.freshness == .current {
            let roles = core.planner.plan(state, view).filter { $0.owner?.peer == node }
            let subjects = Set(roles.map(\.demand.subject))
            for job in near where subjects.contains(ClusterRoles.subject(of: job)) {
                try? await takeOver(job, on: node)
            }
        }
        let jobs = open.filter { $0.owner == own }
        // Else a session that only follows jobs would be given up as unused.
        if !jobs.isEmpty { _ = try? await core.volumes.session.require() }
        _ = await jobs.gather { job -> [Never] in
            if let next = await next(job) {
                _ = try? await keeper.update(job.id) { $0 == job ? next : nil }
            }
            return []
        }
        return !near.isEmpty || !jobs.isEmpty
    }

    private func takeOver(_ job: JobRecord, on node: PeerID) async throws {
        let session = try await core.volumes.session.require()
        _ = try await keeper.update(job.id) { job in
            var job = job
            (job.owner, job.peer) = (session.id, node)
            return job.state.hasEnded ? nil : job
        }
    }

    /// Nil: nothing is worth a write.
    private func next(_ job: JobRecord) async -> JobRecord? {
        if let workflow = features.compactMap(\.workflow).first(where: {
            $0.operation == job.operation
        }) {
            return (try? await workflow.state(job.task?.subject ?? "", core)).flatMap {
                Self.next(job, in: $0)
            }
        }
        guard let known = job.task, let id = known.volume,
            let measure = features.first(where: { $0.name == job.operation })?.taskProgress
        else { return nil }
        guard let volume = core.volumes.cluster.current.volumes[id] else {
            return Self.cancelled(job, "its volume was deleted")
        }
        // Only one that is over makes way for another change.
        guard let task = volume.head.tasks?[job.operation], task.id == "\(job.id)" else {
            return job.ended(.done, atMs: Date.nowMs)
        }
        guard !task.isStopped else { return Self.cancelled(job, "it was stopped") }
        guard volume.head.state == .started else { return nil }
        let progress = await measure(volume, task, core)
        guard progress.percent != known.percent else { return nil }
        var job = job
        job.task?.percent = progress.percent
        job.task?.text = progress.text
        return progress.percent < 100 ? job : job.ended(.done, atMs: Date.nowMs)
    }

    static func next(_ job: JobRecord, in state: Workflow.State) -> JobRecord? {
        var next = job
        switch state {
        case .running(let left, let text):
            let parts = max(job.task?.parts ?? 1, left, 1)
            next.task?.percent = min(99, (parts - left) * 100 / parts)
            next.task?.text = String(text.prefix(Limits.jobTextMax))
            return next == job ? nil : next
        case .done:
            next.task?.text = "done"
            return next.ended(.done, atMs: Date.nowMs)
        case .stopped: return cancelled(job, "it was stopped")
        }
    }

    private static func cancelled(_ job: JobRecord, _ why: String) -> JobRecord {
        let failure = JobRecord.Failure(
            code: ErrorCode.conflict.rawValue, message: "\(job.operation) of \(job.object): \(why)")
        return job.ended(.cancelled, error: failure, atMs: Date.nowMs)
    }
}
