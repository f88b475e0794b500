import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import StoreAPI
import StoreMirror
import Synchronization
import Transaction

/// Updates and finishes this node's jobs that follow a volume's task or a workflow. The work itself
/// does not depend on these updates. A task's job moves to the node that the planner chooses.
final class TaskJobs: Sendable {
    private let core: FeatureCore
    private let passes = Atomic(0)
    private var controller: JobController { core.transactions.jobs }

    init(core: FeatureCore) { self.core = core }

    var reconciler: ControlReconciler {
        ControlReconciler(
            "job-progress",
            summary: "Records the progress of rebalance, brick move, rollout and backup jobs.",
            schedule: .afterChanges(Limits.taskPause), deadline: .seconds(120), concurrency: 16
        ) { self.runs(on: $0.node) }
    }

    /// Returns no runs if this node owns no such job and cannot be assigned one.
    private func runs(on node: PeerID) -> [ReconcilerRun] {
        let open = controller.reader.records(controller.mirror.view).filter {
            $0.task != nil && !$0.state.hasEnded
        }
        guard !open.isEmpty else { return [] }
        let (own, state) = (core.cluster.session.now?.id, core.cluster.reader.current)
        let near = open.filter { job in
            let volume = job.task?.volume.flatMap { state.volumes[$0] }
            return job.owner != own && volume?.bricks(of: node).isEmpty == false
        }
        let updates = open.filter { $0.owner == own }.map { job in
            ReconcilerRun("job \(job.id)") { try await self.update(job) }
        }
        guard !near.isEmpty else { return updates }
        return updates + [ReconcilerRun { try await self.takeOver(near, on: node) }]
    }

    private func update(_ job: JobRecord) async throws {
        // A session that only follows jobs would otherwise expire as unused.
        _ = try await core.cluster.session.require()
        guard let next = await next(job) else { return }
        _ = try await controller.update(job.id) { $0 == job ? next : nil }
    }

    /// Takes over the `jobs` that the planner assigns to this node.
    private func takeOver(_ jobs: [JobRecord], on node: PeerID) async throws {
        let pass = passes.wrappingAdd(1, ordering: .relaxed).oldValue
        guard pass.isMultiple(of: Limits.taskTurnsPerPlan) else { return }
        let plan = core.planner.plan(core.cluster.reader.current, controller.mirror.view)
        let subjects = Set(plan.filter { $0.owner?.peer == node }.map(\.demand.subject))
        try await jobs.filter { subjects.contains(ClusterRoles.subject(of: $0)) }.tryEach {
            try await self.takeOver($0, on: node)
        }
    }

    private func takeOver(_ job: JobRecord, on node: PeerID) async throws {
        let session = try await core.cluster.session.require()
        _ = try await controller.update(job.id) { job in
            var job = job
            (job.owner, job.peer) = (session.id, node)
            return job.state.hasEnded ? nil : job
        }
    }

    /// Returns the updated record, or nil if nothing has changed enough to write.
    private func next(_ job: JobRecord) async -> JobRecord? {
        if let workflow = core.workflow(job.operation) {
            return (try? await workflow.state(job.task?.subject ?? "", core)).flatMap {
                Self.next(job, in: $0)
            }
        }
        guard let known = job.task, let id = known.volume,
            job.operation == MigrationCalls.task
        else { return nil }
        guard let volume = core.cluster.reader.current.volumes[id] else {
            return Self.cancelled(job, "the volume was deleted")
        }
        // A task is replaced only after it has finished.
        guard let task = volume.head.tasks?[job.operation], task.id == "\(job.id)" else {
            return job.ended(.done, atMs: Date.nowMs)
        }
        guard !task.isStopped else { return Self.cancelled(job, "stopped before completion") }
        guard volume.head.state == .started else { return nil }
        guard let progress = await RebalanceProgress.measure(volume, task, core) else {
            return Self.cancelled(job, "stopped before completion")
        }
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
        case .succeeded(let text):
            next.task?.text = String(text.prefix(Limits.jobTextMax))
            return next.ended(.done, atMs: Date.nowMs)
        case .failed(let error):
            return job.ended(.failed, error: JobRecord.Failure(error), atMs: Date.nowMs)
        case .stopped: return cancelled(job, "stopped before completion")
        }
    }

    private static func cancelled(_ job: JobRecord, _ why: String) -> JobRecord {
        let failure = JobRecord.Failure(
            code: ErrorCode.conflict.rawValue, message: "\(job.operation) of \(job.object): \(why)")
        return job.ended(.cancelled, error: failure, atMs: Date.nowMs)
    }
}
