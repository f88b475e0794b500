import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// The routes that list, show, wait for and cancel jobs.
struct JobRoutes: Sendable {
    let presenter: JobPresenter
    let core: FeatureCore
    private var controller: JobController { core.transactions.jobs }
    private var mirror: StoreMirror { presenter.mirror }
    private var store: any KeyValueStore { presenter.store }

    var listed: [RouteHandler] {
        [
            .list(API.jobList) { call, page in
                let (state, object) = try Self.filter(call)
                let (view, isActive) = (mirror.view, try call.flag("active"))
                let left = ClusterCleanups(view)
                let wanted = controller.reader.records(view).filter {
                    (object == nil || $0.object == object) && !(isActive && $0.state.hasEnded)
                }
                .filter { call.caller.grant.covers(object: $0.object) }
                .map { (key: "\($0.startedMs) \($0.id)", info: presenter.info($0, view, left)) }
                .filter { state == nil || $0.info.state == state }
                return page.take(wanted, key: \.key).map(\.info)
            },
            .read(API.jobShow, waits: false) { call in
                let id = try await self.id(call)
                guard var job = try await presenter.stored(id) else { throw Self.unknown(id) }
                if let seconds = try Self.wait(call), !job.state.hasEnded {
                    job = try await presenter.ended(id, within: .seconds(seconds)) ?? job
                }
                return presenter.info(job)
            },
            .change(API.jobCancel, .around) { _, call in
                try await planCancel(id(call))
            } reply: { _, call in
                let job = try await cancel(id(call), by: call.change.by)
                var reply = try Reply(presenter.info(job))
                if !job.state.hasEnded { reply.status = 202 }
                return reply
            },
        ]
    }

    /// Returns the job ID in the path. Throws if the caller may not see that job.
    private func id(_ call: APICall) async throws -> JobID {
        let text = call["job"]
        guard let id = JobID(text) else {
            throw GD2Error(.invalid, "invalid job ID \"\(text)\"; see glustercli job list")
        }
        let grant = call.caller.grant
        if grant.volumes != nil, try await !grant.covers(object: presenter.stored(id)?.object ?? "")
        {
            throw Self.unknown(id)
        }
        return id
    }

    private static func unknown(_ id: JobID) -> GD2Error {
        GD2Error(.notFound, "job \(id) does not exist; see glustercli job list")
    }

    private static func filter(
        _ call: APICall
    ) throws(GD2Error) -> (JobInfo.State?, String?) {
        let object = call.query["object"]
        guard let text = call.query["state"] else { return (nil, object) }
        guard let state = JobInfo.State(rawValue: text) else {
            let known = JobInfo.State.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown job state \"\(text)\"; valid states: \(known)")
        }
        return (state, object)
    }

    /// Returns the `wait` parameter in seconds, capped at the limit, or nil if it is absent.
    private static func wait(_ call: APICall) throws(GD2Error) -> Int? {
        guard let text = call.query["wait"] else { return nil }
        guard let seconds = Int(text), seconds >= 0 else {
            throw GD2Error(
                .invalid,
                "invalid value \"\(text)\" for parameter wait: expected a number of seconds")
        }
        return min(seconds, Limits.jobWaitSeconds)
    }

    // MARK: Cancel

    /// A job that is waiting for nodes stops immediately. A transaction is marked for rollback.
    private func cancel(_ id: JobID, by: String) async throws -> JobRecord {
        guard let job = try await presenter.stored(id) else { throw Self.unknown(id) }
        if job.waitsFor != nil { return try await endWait(id, by: by) }
        if !job.state.hasEnded, let cancel = core.workflow(job.operation)?.cancel {
            try await cancel(job.task?.subject ?? "", core)
            return job
        }
        let keys = try await mirror.identity(of: store).keys
        for _ in 0..<Limits.storeTries {
            guard let found = try await store.get(keys.job(id)) else {
                throw Self.unknown(id)
            }
            let job = try RecordCoding.decode(JobRecord.self, from: found.value)
            if let refusal = Self.refusal(of: job) { throw refusal }
            let value = try RecordCoding.encode(CancelRecord(by: by))
            // The commit also writes the job's record, so either it or the cancellation wins.
            let result = try await store.txn(
                if: [.modRevision(key: keys.job(id), equals: found.modRevision)],
                then: [.put(key: keys.jobCancel(id), value: value)])
            guard result.succeeded else { continue }
            try await mirror.see(result.revision)
            return try await presenter.stored(id) ?? job
        }
        throw GD2Error(
            .unavailable,
            "cannot cancel job \(id): the request conflicted with updates "
                + "from the running job; try again")
    }

    private func planCancel(_ id: JobID) async throws -> DryRunInfo {
        guard let job = try await presenter.stored(id) else { throw Self.unknown(id) }
        let isWait = job.waitsFor != nil
        let canStop = isWait || core.workflow(job.operation)?.cancel != nil
        if !canStop || job.state.hasEnded, let refusal = Self.refusal(of: job) { throw refusal }
        let what = "job \(id) (\(Self.summary(job))) "
        return DryRunInfo(changes: [
            PendingChange(
                .cancel, "job/\(id)",
                what
                    + (isWait
                        ? "would be cancelled, but the volume would still be started or stopped "
                            + "as requested"
                        : "would be rolled back"),
                from: job.state.rawValue, to: "cancelled")
        ])
    }

    private func endWait(_ id: JobID, by: String) async throws -> JobRecord {
        let ended = try await controller.end(id) { job in
            let verb = job.operation.hasPrefix("start-") ? "started" : "stopped"
            let object = job.object.split(separator: "/").joined(separator: " ")
            return job.ended(
                .cancelled,
                error: JobRecord.Failure(
                    code: ErrorCode.conflict.rawValue,
                    message:
                        "\(by) cancelled the job, but \(object) will still be \(verb), "
                        + "because the change was already saved",
                    fields: ["job": job.id.description]),
                atMs: Date.nowMs)
        }
        if let ended { return ended }
        guard let job = try await presenter.stored(id) else { throw Self.unknown(id) }
        throw Self.refusal(of: job) ?? Self.unknown(id)
    }

    private static func summary(_ job: JobRecord) -> String {
        "\(job.operation) of \(job.object.split(separator: "/").joined(separator: " "))"
    }

    private static func refusal(of job: JobRecord) -> GD2Error? {
        let what = summary(job)
        if job.state.hasEnded {
            return GD2Error(
                .conflict,
                "cannot cancel job \(job.id) (\(what)): it has already finished with status "
                    + "\(job.state.rawValue)"
            )
        }
        if job.task != nil {
            return GD2Error(
                .conflict,
                "cannot cancel job \(job.id) (\(what)): this type of job cannot be rolled back; "
                    + "stop the operation instead, for example with "
                    + "glustercli volume rebalance VOLUME stop"
            )
        }
        guard job.isCommitted else { return nil }
        return GD2Error(
            .conflict,
            "cannot cancel job \(job.id) (\(what)): "
                + "the change is already committed, and the job will run to completion"
        )
    }
}
