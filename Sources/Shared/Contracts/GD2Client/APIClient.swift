import AsyncHTTPClient
import FoundationEssentials
public import GD2Error
import Glibc
import GlusterModel
import NIOCore
import NIOHTTP1
import NIOPosix
import RESTAPI
import Synchronization
import Traces

/// A client of the REST API, over gd2-rest's Unix socket or TCP.
public struct APIClient: Sendable {
    public let endpoint: String
    public let credentials: Credentials
    public var timeout: Duration
    /// If set, a change fails unless its resource still has this ETag.
    public var ifMatch: String?
    /// Receives a warning when a response is stale or incomplete.
    public var warn: @Sendable (String) -> Void = { _ in }
    /// Called when gd2-rest has recorded a request as part of the current span.
    public var onTraced: @Sendable (APIClient) -> Void = { _ in }
    /// The caller's setting for the CA. Certificate errors name it instead of glustercli's flags.
    public var caSetting: String?
    /// For programs that send only a few requests. On a Unix socket, each request then opens its
    /// own connection, which is faster than starting a connection pool.
    public var isShortLived = false

    /// Precedes the path of each request.
    private let base: String

    /// The local node's socket.
    public static let localEndpoint = "unix:/run/gd2/rest.sock"
    /// Built-in retries are disabled, because only `execute` can tell which requests are safe to
    /// repeat.
    private var http: HTTPClient { get throws(GD2Error) { try tls.client() } }
    private let tls: ClientTLS
    static let answerBytes = 64 << 20
    /// Retries for 5 s in total, which is enough for gd2-rest to restart.
    private static let connectTries = 20
    private static let connectPauseMs = 250
    /// How long to wait for a response before querying systemd, and the timeout for that query.
    private static let idleTime = Duration.seconds(1)
    private static let unitsTime = Duration.seconds(2)

    /// `endpoint`: `unix:/PATH`, `http://HOST:PORT` or `https://HOST:PORT`.
    public init(
        endpoint: String = localEndpoint, credentials: Credentials = .none, trust: Trust = .system,
        timeout: Duration = .seconds(120)
    ) throws(GD2Error) {
        self.endpoint = endpoint
        base = try EndpointURL.base(endpoint)
        tls = ClientTLS(trust, credentials)
        // Report unreadable certificates now instead of at the first request.
        if tls.hasFiles { _ = try tls.client() }
        self.credentials = credentials
        self.timeout = timeout
    }

    /// Which certificates are accepted over HTTPS.
    public enum Trust: Sendable, Hashable {
        case system
        /// A PEM file.
        case authority(String)
        case anybody
    }

    /// How the caller authenticates.
    public enum Credentials: Sendable {
        /// On the Unix socket, gd2-rest gets the caller's identity from the kernel.
        case none
        /// A user's token.
        case token(String)
        /// The cluster's secret.
        case secret(TokenSigner)
        /// A user's certificate and its key, as PEM files.
        case certificate(String, key: String)
    }

    var isMissingSecret: Bool {
        if case .none = credentials { !endpoint.hasPrefix("unix:") } else { false }
    }

    /// The response to a successful request.
    public struct Answer: Sendable {
        public var body: [UInt8]
        public var headers: [String: String]
    }

    private enum Transport: Sendable {
        case pool(HTTPClientRequest)
        case socket(SocketRequest)
    }

    public func get<Value: Decodable>(
        _ path: String, as type: Value.Type
    ) async throws -> Value {
        let answer = try await send("GET", path, nil)
        if let age = answer.headers[viewAgeHeader.lowercased()] {
            noteAge(age, laterEpoch: answer.headers[laterEpochHeader.lowercased()])
        }
        return try Self.decode(type, answer.body)
    }

    /// Returns the warning for a stale response, given the values of its headers.
    static func staleness(_ age: String, laterEpoch: String?) -> String {
        let time = age == "unknown" ? "since gd2-rest started" : "for \(age) s"
        let warning =
            "warning: the store (etcd) has been unreachable \(time); showing its last known state"
        guard laterEpoch != nil else { return warning }
        return warning
            + ". That state predates a recovery or restore of the store, so the output may "
            + "include changes that were rolled back"
    }

    private static let hasNoted = Mutex(false)
    private static let hasQueriedSystemd = Mutex(false)

    /// Warns once, however many requests a command sends.
    private func noteAge(_ age: String, laterEpoch: String?) {
        let isFirst = Self.hasNoted.withLock { noted in
            defer { noted = true }
            return !noted
        }
        guard isFirst else { return }
        warn(Self.staleness(age, laterEpoch: laterEpoch))
    }

    /// With `key`, an idempotency key, the request is sent again if the connection breaks. A
    /// request is also repeated while gd2-rest reports that it is busy or preparing the change.
    public func send(
        _ method: String, _ path: String, _ body: (any Encodable & Sendable)?, key: String? = nil
    ) async throws -> Answer {
        var busySince: ContinuousClock.Instant?
        for _ in 0..<Self.preparationsMax {
            do { return try await sendOnce(method, path, body, key: key) } catch let error
                as GD2Error
            {
                // gd2-rest gives this reason only for a change that it has not started.
                if error.code == .tooManyRequests, error.fields["reason"] == "busy" {
                    if busySince == nil { warn("warning: the cluster is busy; retrying") }
                    let since = busySince ?? ContinuousClock.now
                    busySince = since
                    guard since.duration(to: .now) < min(timeout, Self.busyTime) else {
                        throw error
                    }
                    try await Task.sleep(for: .milliseconds(Int.random(in: Self.busyPauseMs)))
                    continue
                }
                guard let percent = error.fields[preparationField].flatMap({ Int($0) }) else {
                    throw error
                }
                warn("preparing the volume's directories: \(percent)%")
            }
        }
        return try await sendOnce(method, path, body, key: key)
    }

    /// About a day, at 20 s for each request.
    private static let preparationsMax = 4_000
    private static let busyTime = Duration.seconds(30)
    /// At least `Retry-After`, and random so that refused clients do not return together.
    private static let busyPauseMs = 1_000...3_000

    private func sendOnce(
        _ method: String, _ path: String, _ body: (any Encodable & Sendable)?, key: String?
    ) async throws -> Answer {
        var request = try await request(method, path)
        let isLocal = endpoint.hasPrefix("unix:")
        var json: [UInt8]?
        if let body {
            request.headers.add(name: "Content-Type", value: "application/json")
            // gd2-rest recognizes a repeated request by its bytes, so their order must be stable.
            let encoder = JSONEncoder()
            encoder.outputFormatting = .sortedKeys
            json = Array(try encoder.encode(body))
        }
        if let ifMatch { request.headers.add(name: "If-Match", value: ifMatch) }
        if let key { request.headers.add(name: idempotencyHeader, value: key) }
        let transport: Transport
        if isLocal, isShortLived,
            let direct = SocketRequest(
                socketPath: String(endpoint.dropFirst("unix:".count)), method: method, path: path,
                headers: request.headers, body: json)
        {
            transport = .socket(direct)
        } else {
            if let json { request.body = .bytes(ByteBuffer(bytes: json)) }
            transport = .pool(request)
        }
        let (status, answer) =
            if isLocal {
                try await executeHere(transport, isRepeatable: key != nil)
            } else { try await execute(transport, isRepeatable: key != nil) }
        if answer.headers[traceHeader.lowercased()] != nil { onTraced(self) }
        guard (200..<300).contains(status) else {
            throw Self.failure(status, answer.body, isMissingSecret: isMissingSecret)
        }
        if let names = answer.headers[silentNodesHeader.lowercased()] {
            let isOne = !names.contains(",")
            let rest = isOne ? "is" : "are"
            warn("warning: \(names) \(rest) unreachable and will apply the change later")
        }
        if let fields = answer.headers[ignoredFieldsHeader.lowercased()] {
            warn("warning: gd2-rest ignored unknown fields (\(fields)); it may be an older version")
        }
        return answer
    }

    /// Builds a request with its authorization token.
    func request(_ method: String, _ path: String) async throws -> HTTPClientRequest {
        var request = HTTPClientRequest(url: base + path)
        request.method = .RAW(value: method)
        request.headers.add(name: "User-Agent", value: "gd2/\(suiteVersion)")
        let token: String? =
            switch credentials {
            case .none, .certificate: nil
            case .token(let token): token
            // The server hashes the path without the query.
            case .secret(let signer):
                try await signer.token(method: method, path: String(path.prefix { $0 != "?" }))
            }
        if let token { request.headers.add(name: "Authorization", value: "bearer \(token)") }
        if let span = Span.current {
            request.headers.add(name: TraceContext.header, value: "\(span)")
        }
        return request
    }

    /// Starts a streaming request and returns the response head. The request has no deadline; only
    /// an idle timeout ends it.
    func start(_ request: HTTPClientRequest) async throws(GD2Error) -> HTTPClientResponse {
        do { return try await http.execute(request, deadline: .distantFuture) } catch {
            throw GD2Error(.unavailable, unreached(error))
        }
    }

    /// Executes a local request. Fails early if gd2-rest's unit has failed, and warns about other
    /// failed units.
    private func executeHere(
        _ request: Transport, isRepeatable: Bool
    ) async throws -> (status: Int, Answer) {
        try await withThrowingTaskGroup(of: (status: Int, Answer)?.self) { group in
            group.addTask { try await execute(request, isRepeatable: isRepeatable) }
            group.addTask {
                try await Task.sleep(for: Self.idleTime)
                // Query systemd only once, because following a job sends many long-polling
                // requests.
                let isFirst = Self.hasQueriedSystemd.withLock { hasQueried in
                    defer { hasQueried = true }
                    return !hasQueried
                }
                guard isFirst else { return nil }
                let failed = await FailedUnits.now(within: Self.unitsTime)
                if failed.includesREST {
                    throw GD2Error(.unavailable, failed.messages.joined(separator: "\n"))
                }
                for message in failed.messages where !Task.isCancelled {
                    warn("warning: \(message)")
                }
                return nil
            }
            defer { group.cancelAll() }
            while let ended = try await group.next() {
                if let answer = ended { return answer }
            }
            throw CancellationError()
        }
    }

    /// Retries while the connection is refused, because nothing has been sent then. If it breaks
    /// later, only repeatable requests are sent again.
    private func execute(
        _ request: Transport, isRepeatable: Bool
    ) async throws -> (status: Int, Answer) {
        for attempt in 1... {
            do {
                return try await executeOnce(request)
            } catch let error as HTTPClientError
                where error == .deadlineExceeded || error == .readTimeout
            {
                throw GD2Error(
                    .timedOut,
                    "\(endpoint) did not respond within \(timeout); the request may still complete")
            } catch {
                let isWorthIt = Self.isRefusal(error) || isRepeatable && Self.isBroken(error)
                guard isWorthIt, attempt < Self.connectTries else {
                    throw GD2Error(.unavailable, unreached(error))
                }
                try await Task.sleep(for: .milliseconds(Self.connectPauseMs))
            }
        }
        throw GD2Error(.unavailable, "cannot connect to \(endpoint)")
    }

    private func executeOnce(_ transport: Transport) async throws -> (status: Int, Answer) {
        switch transport {
        case .socket(let request):
            let response = try await request.execute(timeout: timeout, bodyBytes: Self.answerBytes)
            return (response.status, Answer(body: response.body, headers: response.headers))
        case .pool(let request):
            let limit = TimeAmount.nanoseconds(Int64(timeout / .nanoseconds(1)))
            let response = try await http.execute(request, timeout: limit)
            let buffer = try await response.body.collect(upTo: Self.answerBytes)
            let headers = Dictionary(
                response.headers.map { ($0.name.lowercased(), $0.value) }
            ) { first, _ in first }
            return (
                Int(response.status.code),
                Answer(body: Array(buffer.readableBytesView), headers: headers)
            )
        }
    }

    private func unreached(_ error: any Error) -> String {
        if let message = TLSFailure.message(error, endpoint, setting: caSetting) { return message }
        let reason =
            (error as? IOError).map { String(cString: strerror($0.errnoCode)) } ?? "\(error)"
        return "cannot connect to \(endpoint): \(reason); check systemctl status gd2-rest, or "
            + "start gd2 with systemctl start gd2.target"
    }

    private static func isRefusal(_ error: any Error) -> Bool {
        if let error = error as? HTTPClientError { return error == .connectTimeout }
        if let error = error as? IOError {
            return error.errnoCode == ECONNREFUSED || error.errnoCode == ENOENT
        }
        return error is NIOConnectionError
    }

    /// Whether the server closed the connection during the request.
    private static func isBroken(_ error: any Error) -> Bool {
        if let error = error as? HTTPClientError { return error == .remoteConnectionClosed }
        if let error = error as? IOError {
            return error.errnoCode == ECONNRESET || error.errnoCode == EPIPE
        }
        if let error = error as? HTTPResponseReader.Failure { return error != .tooLong }
        return error is HTTPParserError || error is ChannelError
    }

    public static func decode<Value: Decodable>(_ type: Value.Type, _ bytes: [UInt8]) throws
        -> Value
    {
        do { return try JSONDecoder().decode(type, from: Data(bytes)) } catch {
            throw GD2Error(.internal, "cannot decode the response: \(error)")
        }
    }

    /// `isMissingSecret`: the request went over TCP without a token, because no secret was found.
    static func failure(_ status: Int, _ body: [UInt8], isMissingSecret: Bool) -> GD2Error {
        let response = try? JSONDecoder().decode(ErrorResponse.self, from: Data(body))
        let code = ErrorCode(httpStatus: status)
        let message =
            response?.errors.map(\.message).joined(separator: "; ")
            ?? "HTTP status \(status): \(String(decoding: body.prefix(200), as: UTF8.self))"
        guard isMissingSecret, code == .unauthenticated else {
            return GD2Error(code, message, fields: response?.errors.first?.fields ?? [:])
        }
        return GD2Error(
            code,
            "\(message); to authenticate, use --secret-file with a copy of the server's "
                + TokenSigner.standardFile)
    }
}
