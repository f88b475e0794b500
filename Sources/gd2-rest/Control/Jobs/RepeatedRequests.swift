import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization
import Transaction

/// Handles requests that reuse an idempotency key. The original request's record is written in the
/// same Txn as its change, so a repeated request always conflicts with it.
struct RepeatedRequests: Sendable {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let jobs: JobPresenter
    let session: Session
    let unwritten = UnwrittenOutcomes()

    /// Returns the response to the original request with this key, or nil if this one is the
    /// original. The lookup happens only after a request has failed, so a successful request costs
    /// nothing extra.
    func answer(to changeRequest: ChangeRequest) async throws -> RouteResponse? {
        guard let key = changeRequest.key else { return nil }
        let keys = try await mirror.identity(of: store).keys
        for _ in 0..<Limits.reservationPolls {
            guard let found = try await store.get(keys.request(key.hash)) else { return nil }
            let record = try RecordCoding.decode(RequestRecord.self, from: found.value)
            guard record.digest == key.digest else {
                throw GD2Error(
                    .conflict,
                    "this \(idempotencyHeader) was already used for another request; use a new key")
            }
            if let job = record.job {
                if job == changeRequest.job { return nil }
                if found.lease == 0 { return try await answer(of: job, record, changeRequest) }
            } else if let id = record.lastJob, try await jobs.stored(id) != nil {
                try await requireUndone(id, ChangeReceipt.key(of: key, keys))
                _ = try await store.txn(
                    if: [.modRevision(key: found.key, equals: found.modRevision)],
                    then: changeRequest.releasing(keys))
                continue
            } else if let answer = record.answer {
                return answer.response
            }
            // The original request's job has not started, or it has no job and is still running.
            try await Task.sleep(for: .milliseconds(Limits.reservationPollMs))
        }
        throw GD2Error(
            .unavailable,
            "the original request with this \(idempotencyHeader) is still running or was "
                + "interrupted; try again in a few seconds"
        )
    }

    /// Runs a change that is not a Txn of gd2-rest at most once: reserves its key first, and stores
    /// its response afterwards. A failure releases the key. If gd2-rest exits in between, the key
    /// is released when its lease expires, unless the change has left a ``ChangeReceipt``.
    func once(_ changeRequest: ChangeRequest, _ change: () async throws -> RouteResponse)
        async throws
        -> RouteResponse
    {
        guard let key = changeRequest.key else { return try await change() }
        let keys = try await mirror.identity(of: store).keys
        try await writeOutcome(of: key.hash, keys)
        if let first = try await answer(to: changeRequest) { return first }
        let lease = try await session.require().lease
        let receipt = ChangeReceipt.key(of: key, keys)
        let value = try RecordCoding.encode(RequestRecord(digest: key.digest))
        let taken: TxnResult
        do {
            taken = try await store.txn(
                if: changeRequest.conditions(keys) + [.createRevision(key: receipt, equals: 0)],
                then: try changeRequest.reserving(keys, lease: lease))
        } catch {
            // The store may have applied the reservation although the call failed.
            unwritten.add(key.hash, changeRequest.job, changeRequest.releasing(keys))
            throw error
        }
        guard taken.succeeded else {
            if let first = try await answer(to: changeRequest) { return first }
            guard try await store.get(receipt) == nil else { throw Self.interrupted }
            throw GD2Error(
                .unavailable,
                "a concurrent request with the same idempotency key failed; try again")
        }
        func record(_ outcome: [StoreAPI.Operation], keepsReceipt: Bool = false) async {
            let operations = outcome + (keepsReceipt ? [] : [.delete(key: receipt)])
            // The reservation may have expired, and a retry may have taken the key since.
            let isReserved = Compare.modRevision(
                key: keys.request(key.hash), equals: taken.revision)
            if (try? await store.txn(if: [isReserved], then: operations))?.succeeded == true {
                return
            }
            unwritten.add(key.hash, changeRequest.job, operations)
            try? await writeOutcome(of: key.hash, keys)
        }
        let response: RouteResponse
        do {
            response = try await ChangeReceipt.$current.withValue(.put(key: receipt, value: value))
            {
                try await change()
            }
        } catch {
            if Self.mayContinue(after: error) {
                let job = Self.unfinishedJob(error)
                await record(
                    try changeRequest.keeping(keys, lastJob: job, answer: Self.unknownOutcome()),
                    keepsReceipt: job != nil)
            } else {
                await record(changeRequest.releasing(keys))
            }
            throw error
        }
        let answer = StoredAnswer(keeping: response)
        await record(try changeRequest.keeping(keys, answer: answer))
        return response
    }

    /// Frees the request's key if its job was undone because a node or the store was unavailable.
    /// Returns true if the key was freed, so that the request can run again.
    func releaseUndone(_ changeRequest: ChangeRequest) async throws -> Bool {
        guard let key = changeRequest.key else { return false }
        let keys = try await mirror.identity(of: store).keys
        guard let found = try await store.get(keys.request(key.hash)) else { return false }
        let record = try RecordCoding.decode(RequestRecord.self, from: found.value)
        guard record.digest == key.digest, let id = record.job, id != changeRequest.job,
            let job = try await jobs.stored(id), job.state == .failed, !job.isCommitted,
            let failure = job.error, Self.isTemporary(GD2Error(failure))
        else { return false }
        return try await store.txn(
            if: [.modRevision(key: keys.request(key.hash), equals: found.modRevision)],
            then: changeRequest.releasing(keys)
        ).succeeded
    }

    /// `GET /v1/requests?key=`, which lets a client skip work that led up to a finished request.
    var listed: [RouteHandler] {
        [
            .reply(API.requestSucceeded) { call in
                guard try await hasSucceeded(RequestKey.hash(call.query["key"] ?? "")) else {
                    throw GD2Error(.notFound, "no request with this idempotency key has succeeded")
                }
                return Reply()
            }
        ]
    }

    private func hasSucceeded(_ hash: String) async throws -> Bool {
        let keys = try await mirror.identity(of: store).keys
        try await writeOutcome(of: hash, keys)
        guard let found = try await store.get(keys.request(hash)) else { return false }
        let record = try RecordCoding.decode(RequestRecord.self, from: found.value)
        if let id = record.job { return try await jobs.stored(id)?.state == .done }
        return record.answer.map { $0.status < 400 } ?? false
    }

    /// Writes the outcome that an earlier request with this key could not store, unless another
    /// request has taken the key since.
    private func writeOutcome(of hash: String, _ keys: StoreKeys) async throws {
        guard let entry = unwritten.entry(for: hash) else { return }
        let found = try await store.get(keys.request(hash))
        let record = try found.map { try RecordCoding.decode(RequestRecord.self, from: $0.value) }
        if record == nil || record?.job == entry.job {
            _ = try await store.txn(
                if: [.modRevision(key: keys.request(hash), equals: found?.modRevision ?? 0)],
                then: entry.outcome)
        }
        unwritten.remove(entry.job)
    }

    private static func isTemporary(_ error: GD2Error) -> Bool {
        error.code == .unavailable || error.code == .timedOut
    }

    /// True if the request timed out or left a job running. Running it again could then make the
    /// change twice.
    private static func mayContinue(after error: any Error) -> Bool {
        Task.isCancelled || unfinishedJob(error) != nil
    }

    /// A job whose step is being retried reports that step's error code. Other errors can name the
    /// job of another request, such as the one that holds a lock.
    private static func unfinishedJob(_ error: any Error) -> JobID? {
        let failure = GD2Error(converting: error)
        guard isTemporary(failure) || failure.fields["step"] != nil else { return nil }
        return failure.fields["job"].flatMap { JobID($0) }
    }

    /// Waits for the last job of an interrupted request. Throws unless the job was rolled back and
    /// the request has made no other change.
    private func requireUndone(_ id: JobID, _ receipt: String) async throws {
        let job = try await end(of: id)
        guard let failure = job.error else {
            throw GD2Error(
                .conflict,
                "the original request with this \(idempotencyHeader) was interrupted, but its job "
                    + "\(id) (\(job.operation)) has succeeded. Later steps of the request may "
                    + "not have run; check the result, and use a new key to run it again",
                fields: ["job": id.description])
        }
        guard !job.isCommitted, try await store.get(receipt) == nil else { throw Self.interrupted }
        guard job.state == .failed else { throw GD2Error(failure) }
    }

    private func end(of id: JobID) async throws -> JobRecord {
        guard let ended = try await jobs.ended(id, within: Limits.firstJobWait) else {
            throw GD2Error(
                .timedOut, "job \(id) is still running; wait for it with glustercli job wait \(id)",
                fields: ["job": id.description])
        }
        return ended
    }

    private static let interrupted = GD2Error(
        .conflict,
        "the original request with this \(idempotencyHeader) was interrupted after it had made "
            + "some or all of its changes; check the result, and use a new key to run it again")

    private static func unknownOutcome() throws -> StoredAnswer {
        let message =
            "the original request with this \(idempotencyHeader) may have continued in the "
            + "background, so its outcome is unknown. Check the result with glustercli job list. "
            + "To run the request again, use a new key"
        return try StoredAnswer(
            status: 409, json: ErrorResponse(errors: [ErrorResponse.Entry(message: message)]))
    }

    private func answer(
        of id: JobID, _ record: RequestRecord, _ changeRequest: ChangeRequest
    ) async throws -> RouteResponse {
        guard let job = try await jobs.stored(id) else {
            throw GD2Error(
                .conflict,
                "the original request with this \(idempotencyHeader) ran as job \(id), "
                    + "which is no longer in the job history; check whether the change was applied"
            )
        }
        if changeRequest.isAsync { return try .accepted(jobs.info(job)) }
        if let failure = try await end(of: id).error { throw GD2Error(failure) }
        return record.answer?.response ?? RouteResponse(status: 204)
    }
}

/// The most recent outcomes that could not be stored. Their keys stay reserved in the store until a
/// repeated request writes the outcome, or until this program's session ends.
final class UnwrittenOutcomes: Sendable {
    struct Entry: Sendable {
        var hash: String
        var job: JobID
        var outcome: [StoreAPI.Operation]
    }

    private let entries = Mutex<[Entry]>([])

    func add(_ hash: String, _ job: JobID, _ outcome: [StoreAPI.Operation]) {
        entries.withLock { entries in
            entries.append(Entry(hash: hash, job: job, outcome: outcome))
            if entries.count > Limits.unwrittenOutcomes { entries.removeFirst() }
        }
    }

    func entry(for hash: String) -> Entry? {
        entries.withLock { entries in entries.last { $0.hash == hash } }
    }

    func remove(_ job: JobID) {
        entries.withLock { entries in entries.removeAll { $0.job == job } }
    }
}

extension GD2Error {
    init(_ failure: JobRecord.Failure) {
        self.init(
            ErrorCode(rawValue: failure.code) ?? .internal, failure.message,
            fields: failure.fields)
    }
}

extension JobRecord.Failure {
    /// Truncates the message, which can name thousands of bricks. Every gd2-rest keeps job records
    /// in memory.
    init(_ error: GD2Error) {
        let message =
            error.message.utf8.count <= Limits.jobMessageBytes
            ? error.message
            : String(decoding: error.message.utf8.prefix(Limits.jobMessageBytes), as: UTF8.self)
                + "…"
        self.init(code: error.code.rawValue, message: message, fields: error.fields)
    }
}
