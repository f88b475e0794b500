import Crypto
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import NIOCore
import RESTAPI
import StoreAPI

/// What a change knows of the request that asks for it.
struct ChangeRequest: Sendable {
    /// The user or address.
    var by: String
    /// The number of the job that it becomes, if it becomes one.
    var job: JobID
    /// Whether the job is answered at once.
    var isAsync = false
    var key: RequestKey?
    /// Written with the change, so that there is a record even if this program dies.
    var audit: AuditInfo?
    /// The revisions that its `If-Match` stands for, by key.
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

    /// Holds as long as nobody made another request with the same key, and `If-Match` holds.
    func conditions(_ keys: StoreKeys) -> [Compare] {
        let unused: [Compare] =
            key.map { [.createRevision(key: keys.request($0.hash), equals: 0)] } ?? []
        return unused + expected.map { .modRevision(key: $0.key, equals: $0.value) }
    }

    /// Takes the key until the work has begun or the session ends.
    func reserving(_ keys: StoreKeys, lease: Int64) throws -> [StoreAPI.Operation] {
        try writing(RequestRecord(digest: key?.digest ?? "", job: job), keys, lease: lease)
    }

    /// Keeps the key and what its request became: a job, or an answer. Without a key there is
    /// only the audit record to keep, and no answer is made for it.
    func keeping(
        _ keys: StoreKeys, job: JobID? = nil,
        answer: @autoclosure () throws -> StoredAnswer? = nil
    ) throws -> [StoreAPI.Operation] {
        let audited = try audit.map { [try $0.put(keys)] } ?? []
        guard let key else { return audited }
        let record = RequestRecord(digest: key.digest, job: job, answer: try answer())
        return try writing(record, keys, lease: 0) + audited
    }

    /// Gives a reservation back.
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

    /// After a Txn that failed: throws if one of ``conditions(_:)`` is the reason.
    func checkConditions(_ keys: StoreKeys, _ store: any KeyValueStore) async throws {
        for (key, revision) in expected where try await store.get(key)?.modRevision ?? 0 != revision
        {
            throw EntityTags.outdated
        }
        guard let key, try await store.get(keys.request(key.hash)) != nil else { return }
        throw GD2Error(.conflict, "a request with this \(idempotencyHeader) was already made")
    }
}

/// An idempotency key and what was asked with it, as digests.
struct RequestKey: Hashable, Sendable {
    /// Of the key.
    var hash: String
    /// Of method, path with query, and body.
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

/// What stands at `requests/<hash>`.
struct RequestRecord: Hashable, Sendable, Codable {
    var schema = 1
    var digest: String
    /// What it became, where that is a job; its end is the answer.
    var job: JobID?
    /// Of a job: when it is done.
    var answer: StoredAnswer?
    var startedMs: Int64

    init(digest: String, job: JobID? = nil, answer: StoredAnswer? = nil) {
        self.digest = digest
        self.job = job
        self.answer = answer
        startedMs = Date.nowMs
    }
}

/// An answer that can be given again.
struct StoredAnswer: Hashable, Sendable, Codable {
    var status: Int
    var headers: [String: String]
    /// Nil: too long to be kept, so that only its status is known.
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

    /// What was answered already. A change answers with JSON or with no body.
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
