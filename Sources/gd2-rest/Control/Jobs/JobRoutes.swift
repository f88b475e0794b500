import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// The routes of jobs: list, show, wait, cancel.
struct JobRoutes: Sendable {
    let shapes: JobShapes
    let keeper: JobKeeper
    private var mirror: StoreMirror { shapes.mirror }
    private var store: any KeyValueStore { shapes.store }

    var listed: [RouteHandler] {
        [
            .list(API.jobList) { call, page in
                let (state, object) = try Self.filter(call)
                let view = mirror.view
                let left = ClusterCleanups(view)
                let wanted = keeper.reader.records(view).filter {
                    object == nil || $0.object == object
                }
                .filter { call.caller.grant.covers(object: $0.object) }
                .map { (key: "\($0.startedMs) \($0.id)", info: shapes.info($0, view, left)) }
                .filter { state == nil || $0.info.state == state }
                return page.take(wanted, key: \.key).map(\.info)
            },
            .read(API.jobShow, waits: false) { call in
                let id = try await self.id(call)
                guard var job = try await shapes.stored(id) else { throw Self.unknown(id) }
                if let seconds = try Self.wait(call), !job.state.hasEnded {
                    job = try await shapes.ended(id, within: .seconds(seconds)) ?? job
                }
                return shapes.info(job)
            },
            .change(API.jobCancel, .around) { _, call in
                try await planCancel(id(call))
            } reply: { _, call in
                let job = try await cancel(id(call), by: call.change.by)
                var reply = try Reply(shapes.info(job))
                if !job.state.hasEnded { reply.status = 202 }
                return reply
            },
        ]
    }

    /// Of the job in the path, if the caller may see it.
    private func id(_ call: APICall) async throws -> JobID {
        let text = call["job"]
        guard let id = JobID(text) else {
            throw GD2Error(.invalid, "\"\(text)\" is not a job id: see glustercli job list")
        }
        let grant = call.caller.grant
        if grant.volumes != nil, try await !grant.covers(object: shapes.stored(id)?.object ?? "") {
            throw Self.unknown(id)
        }
        return id
    }

    private static func unknown(_ id: JobID) -> GD2Error {
        GD2Error(.notFound, "there is no job \(id): see glustercli job list")
    }

    private static func filter(
        _ call: APICall
    ) throws(GD2Error) -> (JobInfo.State?, String?) {
        let object = call.query["object"]
        guard let text = call.query["state"] else { return (nil, object) }
        guard let state = JobInfo.State(rawValue: text) else {
            let known = JobInfo.State.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown state \(text); valid states: \(known)")
        }
        return (state, object)
    }

    /// Seconds; nil without the parameter. More than the limit is taken for the limit.
    private static func wait(_ call: APICall) throws(GD2Error) -> Int? {
        guard let text = call.query["wait"] else { return nil }
        guard let seconds = Int(text), seconds >= 0 else {
            throw GD2Error(.invalid, "wait=\(text) must be a number of seconds")
        }
        return min(seconds, Limits.jobWaitSeconds)
    }

    // MARK: Cancel

    /// The wait of a job for nodes ends at once; a transaction is told to be undone.
    private func cancel(_ id: JobID, by: String) async throws -> JobRecord {
        guard let job = try await shapes.stored(id) else { throw Self.unknown(id) }
        if job.waitsFor != nil { return try await endWait(id, by: by) }
        let keys = try await mirror.identity(of: store).keys
        for _ in 0..<Limits.storeTries {
            guard let found = try await store.get(keys.job(id)) else {
                throw Self.unknown(id)
            }
            let job = try RecordCoding.decode(JobRecord.self, from: found.value)
            if let refusal = Self.refusal(of: job) { throw refusal }
            let value = try RecordCoding.encode(CancelRecord(by: by))
            // The job's record is written by the commit: it is undone, or it was too late.
            let result = try await store.txn(
                if: [.modRevision(key: keys.job(id), equals: found.modRevision)],
                then: [.put(key: keys.jobCancel(id), value: value)])
            guard result.succeeded else { continue }
            try await mirror.see(result.revision)
            return try await shapes.stored(id) ?? job
        }
        throw GD2Error(.unavailable, "job \(id) could not be saved: try again")
    }

    private func planCancel(_ id: JobID) async throws -> DryRunInfo {
        guard let job = try await shapes.stored(id) else { throw Self.unknown(id) }
        let isWait = job.waitsFor != nil
        if !isWait || job.state.hasEnded, let refusal = Self.refusal(of: job) { throw refusal }
        let what = "job \(id), \(Self.words(job)), "
        return DryRunInfo(changes: [
            PendingChange(
                .cancel, "job/\(id)",
                what
                    + (isWait ? "would stop waiting for nodes, which continue" : "would be undone"),
                from: job.state.rawValue, to: "cancelled")
        ])
    }

    private func endWait(_ id: JobID, by: String) async throws -> JobRecord {
        let ended = try await keeper.end(id) { job in
            let verb = job.operation.hasPrefix("start-") ? "started" : "stopped"
            let object = job.object.split(separator: "/").joined(separator: " ")
            return job.ended(
                .cancelled,
                error: JobRecord.Failure(
                    code: ErrorCode.conflict.rawValue,
                    message: "the wait was cancelled by \(by); \(object) is \(verb) anyway, "
                        + "and its nodes continue", fields: ["job": job.id.description]),
                atMs: Date.nowMs)
        }
        if let ended { return ended }
        guard let job = try await shapes.stored(id) else { throw Self.unknown(id) }
        throw Self.refusal(of: job) ?? Self.unknown(id)
    }

    private static func words(_ job: JobRecord) -> String {
        "\(job.operation) of \(job.object.split(separator: "/").joined(separator: " "))"
    }

    private static func refusal(of job: JobRecord) -> GD2Error? {
        let what = words(job)
        if job.state.hasEnded {
            return GD2Error(
                .conflict, "job \(job.id), \(what), has already ended: it is \(job.state.rawValue)")
        }
        if job.task != nil {
            return GD2Error(
                .conflict,
                "job \(job.id), \(what), can't be undone: use stop of the command that started it")
        }
        guard job.isCommitted else { return nil }
        return GD2Error(
            .conflict,
            "job \(job.id), \(what), is committed and can't be undone: it will end by itself")
    }
}
