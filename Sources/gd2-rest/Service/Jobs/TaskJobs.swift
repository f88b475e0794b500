import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import ServiceLifecycle
import StoreMirror
import Transaction

/// Keeps this node's jobs that follow a volume's task or a workflow up to date, and ends them. The
/// work itself does not depend on it.
struct TaskJobs: Service {
    let features: [Feature]
    let core: FeatureCore
    private var keeper: JobKeeper { core.volumes.jobs }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            for await _ in keeper.mirror.changes() {
                while (try? await Task.sleep(for: Limits.taskPause)) != nil, await turn() {}
            }
        }
    }

    /// Whether there are any.
    private func turn() async -> Bool {
        let own = core.volumes.session.now?.id
        let jobs = keeper.reader.records(keeper.mirror.view).filter {
            $0.task != nil && !$0.state.hasEnded && $0.owner == own
        }
        _ = await jobs.gather { job -> [Never] in
            if let next = await next(job) {
                _ = try? await keeper.update(job.id) { $0 == job ? next : nil }
            }
            return []
        }
        return !jobs.isEmpty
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
