import Crypto
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import NIOCore
import RESTAPI
import StoreAPI

/// The context of the request that started a change.
struct ChangeRequest: Sendable {
    /// The user or address.
    var by: String
    /// The ID to use if the change becomes a job.
    var job: JobID
    /// True if the response is sent without waiting for the job.
    var isAsync = false
    var key: RequestKey?
    /// Written with the change, so that a record exists even if gd2-rest crashes.
    var audit: AuditInfo?
    /// The revisions that the `If-Match` header requires, by key.
    var expected: [String: Int64] = [:]

    init(by: String) {
        self.by = by
        var generator = SystemRandomNumberGenerator()
        job = JobID(using: &generator)
    }

    init(_ call: APICall) throws {
        self.init(by: call.caller.description)
        isAsync = try call.flag(asyncParameter)
        key = try call.idempotencyKey.map { try RequestKey($0, call) }
    }

    /// The conditions that the idempotency key is unused and that `If-Match` still holds.
    func conditions(_ keys: StoreKeys) -> [Compare] {
        let unused: [Compare] =
            key.map { [.createRevision(key: keys.request($0.hash), equals: 0)] } ?? []
        return unused + expected.map { .modRevision(key: $0.key, equals: $0.value) }
    }

    /// Reserves the idempotency key until the work starts or the session expires.
    func reserving(_ keys: StoreKeys, lease: Int64) throws -> [StoreAPI.Operation] {
        try writing(RequestRecord(digest: key?.digest ?? "", job: job), keys, lease: lease)
    }

    /// Stores the idempotency key with the request's outcome: a job or a response. Without a key,
    /// stores only the audit record and does not evaluate `answer`.
    func keeping(
        _ keys: StoreKeys, job: JobID? = nil,
        answer: @autoclosure () throws -> StoredAnswer? = nil
    ) throws -> [StoreAPI.Operation] {
        let audited = try audit.map { [try $0.put(keys)] } ?? []
        guard let key else { return audited }
        let record = RequestRecord(digest: key.digest, job: job, answer: try answer())
        return try writing(record, keys, lease: 0) + audited
    }

    /// Stores the idempotency key of a request that was interrupted while it waited for `job`.
    func keeping(_ keys: StoreKeys, lastJob job: JobID?, answer: StoredAnswer) throws
        -> [StoreAPI.Operation]
    {
        var record = RequestRecord(digest: key?.digest ?? "", answer: answer)
        record.lastJob = job
        return try writing(record, keys, lease: 0)
    }

    /// Releases the reservation of the idempotency key.
    func releasing(_ keys: StoreKeys) -> [StoreAPI.Operation] {
        key.map { [.delete(key: keys.request($0.hash))] } ?? []
    }

    private func writing(
        _ record: RequestRecord, _ keys: StoreKeys, lease: Int64
    ) throws -> [StoreAPI.Operation] {
        guard let key else { return [] }
        return [
            .put(
                key: keys.request(key.hash), value: try RecordCoding.encode(record), lease: lease)
        ]
    }

    /// Call this after a failed Txn. Throws if one of ``conditions(_:)`` caused the failure.
    func checkConditions(_ keys: StoreKeys, _ store: any KeyValueStore) async throws {
        for (key, revision) in expected where try await store.get(key)?.modRevision ?? 0 != revision
        {
            throw EntityTags.outdated
        }
        guard let key, try await store.get(keys.request(key.hash)) != nil else { return }
        throw GD2Error(.conflict, "this \(idempotencyHeader) was already used by another request")
    }
}

/// The digests of an idempotency key and of its request.
struct RequestKey: Hashable, Sendable {
    /// The digest of the key.
    var hash: String
    /// The digest of the method, path, query and body.
    var digest: String
}

extension RequestKey {
    init(_ text: String, _ call: APICall) throws(GD2Error) {
        let bytes = text.utf8
        guard (1...Limits.idempotencyKeyBytes).contains(bytes.count),
            bytes.allSatisfy({ (0x20...0x7e).contains($0) })
        else {
            throw GD2Error(
                .invalid,
                "\(idempotencyHeader) must be 1 to \(Limits.idempotencyKeyBytes) printable "
                    + "ASCII characters")
        }
        hash = Self.hash(text)
        var digest = SHA256()
        digest.update(data: Data("\(call.method)\n\(call.target)\n".utf8))
        digest.update(data: Data(call.body.readableBytesView))
        self.digest = digest.finalize().hexadecimal
    }

    static func hash(_ text: String) -> String { SHA256.hash(data: Data(text.utf8)).hexadecimal }
}

/// The record stored at `requests/<hash>`.
struct RequestRecord: Hashable, Sendable, Codable {
    var schema = 1
    var digest: String
    /// The request's job, if it has one. The job's outcome determines the response.
    var job: JobID?
    /// For a job, the response to send once it has succeeded.
    var answer: StoredAnswer?
    /// A job that the request started, and whose end it did not see. Older versions ignore this
    /// field and send `answer`.
    var lastJob: JobID?
    var startedMs: Int64

    init(digest: String, job: JobID? = nil, answer: StoredAnswer? = nil) {
        self.digest = digest
        self.job = job
        self.answer = answer
        startedMs = Date.nowMs
    }
}

/// A response that can be replayed.
struct StoredAnswer: Hashable, Sendable, Codable {
    var status: Int
    var headers: [String: String]
    /// Nil if the body was too large to store, so only the status is replayed.
    var body: String?

    init(status: Int, headers: [String: String] = [:], json: (any Encodable)? = nil) throws {
        self.status = status
        self.headers = headers
        guard let json else {
            body = ""
            return
        }
        let text = String(buffer: try ByteBuffer(json: json))
        body = text.utf8.count <= Limits.storedAnswerBytes ? text : nil
    }

    /// Captures a response that was already sent. A change responds with JSON or an empty body.
    init(keeping response: RouteResponse) {
        status = response.status
        headers = response.headers.filter { $0.key == "Location" }
        var text = ""
        if case .json(let json) = response.body { text = String(buffer: json) }
        body = text.utf8.count <= Limits.storedAnswerBytes ? text : nil
    }

    var response: RouteResponse {
        let json = body.flatMap { $0.isEmpty ? nil : ByteBuffer(string: $0) }
        return RouteResponse(
            status: status, body: json.map { .json($0) } ?? .empty, headers: headers)
    }
}

extension Date {
    /// Milliseconds since 1970.
    static var nowMs: Int64 { Int64(Date().timeIntervalSince1970 * 1_000) }
}
