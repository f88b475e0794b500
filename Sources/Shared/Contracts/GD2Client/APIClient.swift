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
    /// Gets a line for people when an answer is old or incomplete.
    public var warn: @Sendable (String) -> Void = { _ in }
    /// Called when gd2-rest has recorded a request as part of the current span.
    public var onTraced: @Sendable (APIClient) -> Void = { _ in }

    /// Precedes the path of each request.
    private let base: String

    /// The socket of the node that this runs on.
    public static let localEndpoint = "unix:/run/gd2/rest.sock"
    /// Its own retries are off, because only `execute` knows what is safe to repeat.
    private let http: HTTPClient
    static let answerBytes = 64 << 20
    /// Together the 5 s in which a restarting gd2-rest should be back.
    private static let connectTries = 20
    private static let connectPauseMs = 250
    /// When systemd is asked why this node doesn't answer, and how long.
    private static let silence = Duration.seconds(1)
    private static let unitsTime = Duration.seconds(2)

    /// `endpoint`: `unix:/PATH`, `http://HOST:PORT` or `https://HOST:PORT`.
    public init(
        endpoint: String = localEndpoint, credentials: Credentials = .none, trust: Trust = .system,
        timeout: Duration = .seconds(120)
    ) throws(GD2Error) {
        self.endpoint = endpoint
        base = try EndpointURL.base(endpoint)
        http = try ClientTLS(trust, credentials).client()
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

    /// How the caller proves who it is.
    public enum Credentials: Sendable {
        /// On the Unix socket, gd2-rest knows the caller from the kernel.
        case none
        /// A user's token.
        case token(String)
        /// The cluster's secret.
        case secret(TokenSigner)
        /// A user's certificate and its key, as PEM files.
        case certificate(String, key: String)
    }

    var lacksSecret: Bool {
        if case .none = credentials { !endpoint.hasPrefix("unix:") } else { false }
    }

    /// The answer to a successful request.
    public struct Answer: Sendable {
        public var body: [UInt8]
        public var headers: [String: String]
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

    /// The warning for an answer with these values in its headers.
    static func staleness(_ age: String, laterEpoch: String?) -> String {
        let time = age == "unknown" ? "since gd2-rest started" : "for \(age) s"
        let warning = "warning: no answer from the store \(time); showing its last known state"
        guard let laterEpoch else { return warning }
        return warning
            + ", from before it was recovered or restored (epoch \(laterEpoch)): some changes may "
            + "have been undone"
    }

    private static let hasNoted = Mutex(false)
    private static let hasAskedSystemd = Mutex(false)

    /// Warns once, however many requests a command sends.
    private func noteAge(_ age: String, laterEpoch: String?) {
        let isFirst = Self.hasNoted.withLock { noted in
            defer { noted = true }
            return !noted
        }
        guard isFirst else { return }
        warn(Self.staleness(age, laterEpoch: laterEpoch))
    }

    /// With `key`, an idempotency key, the request is sent again if the connection breaks.
    public func send(
        _ method: String, _ path: String, _ body: (any Encodable & Sendable)?, key: String? = nil
    ) async throws -> Answer {
        var request = try await request(method, path)
        let isLocal = endpoint.hasPrefix("unix:")
        if let body {
            request.headers.add(name: "Content-Type", value: "application/json")
            // gd2-rest recognizes a repeated request by its bytes, so their order must be stable.
            let encoder = JSONEncoder()
            encoder.outputFormatting = .sortedKeys
            request.body = .bytes(ByteBuffer(bytes: try encoder.encode(body)))
        }
        if let key { request.headers.add(name: idempotencyHeader, value: key) }
        let (status, answer) =
            if isLocal {
                try await executeHere(request, isRepeatable: key != nil)
            } else { try await execute(request, isRepeatable: key != nil) }
        if answer.headers[traceHeader.lowercased()] != nil { onTraced(self) }
        guard (200..<300).contains(status) else {
            throw Self.failure(status, answer.body, lacksSecret: lacksSecret)
        }
        if let names = answer.headers[silentNodesHeader.lowercased()] {
            let isOne = !names.contains(",")
            let rest = isOne ? "does not answer; it" : "do not answer; they"
            warn("warning: \(names) \(rest) will catch up later")
        }
        return answer
    }

    /// A request with its token.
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

    /// The head of an answer whose body has no end. Only silence ends it.
    func start(_ request: HTTPClientRequest) async throws(GD2Error) -> HTTPClientResponse {
        do { return try await http.execute(request, deadline: .distantFuture) } catch {
            throw GD2Error(.unavailable, Self.unreached(error, endpoint))
        }
    }

    /// Doesn't wait for a gd2-rest that has failed, and says which other program has.
    private func executeHere(
        _ request: HTTPClientRequest, isRepeatable: Bool
    ) async throws -> (status: Int, Answer) {
        try await withThrowingTaskGroup(of: (status: Int, Answer)?.self) { group in
            group.addTask { try await execute(request, isRepeatable: isRepeatable) }
            group.addTask {
                try await Task.sleep(for: Self.silence)
                // Commands that follow a job send requests that take longer, one after the other.
                let isFirst = Self.hasAskedSystemd.withLock { asked in
                    defer { asked = true }
                    return !asked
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
    /// later, only reads and repeatable requests are sent again.
    private func execute(
        _ request: HTTPClientRequest, isRepeatable: Bool
    ) async throws -> (status: Int, Answer) {
        let limit = TimeAmount.nanoseconds(Int64(timeout / .nanoseconds(1)))
        for attempt in 1... {
            do {
                let response = try await http.execute(request, timeout: limit)
                let buffer = try await response.body.collect(upTo: Self.answerBytes)
                let headers = Dictionary(
                    response.headers.map { ($0.name.lowercased(), $0.value) }
                ) { first, _ in first }
                return (
                    Int(response.status.code),
                    Answer(body: Array(buffer.readableBytesView), headers: headers)
                )
            } catch let error as HTTPClientError
                where error == .deadlineExceeded || error == .readTimeout
            {
                throw GD2Error(
                    .timedOut,
                    "\(endpoint) did not answer within \(timeout); it may still finish the request")
            } catch {
                let isWorthIt =
                    Self.isRefusal(error)
                    || (isRepeatable || request.method == .GET) && Self.isBroken(error)
                guard isWorthIt, attempt < Self.connectTries else {
                    throw GD2Error(.unavailable, Self.unreached(error, endpoint))
                }
                try await Task.sleep(for: .milliseconds(Self.connectPauseMs))
            }
        }
        throw GD2Error(.unavailable, "\(endpoint) cannot be reached")
    }

    private static func unreached(_ error: any Error, _ endpoint: String) -> String {
        if let message = TLSFailure.message(error, endpoint) { return message }
        let reason =
            (error as? IOError).map { String(cString: strerror($0.errnoCode)) } ?? "\(error)"
        return "\(endpoint) cannot be reached: see systemctl status gd2-rest (\(reason))"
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
        return error is HTTPParserError || error is ChannelError
    }

    public static func decode<Value: Decodable>(_ type: Value.Type, _ bytes: [UInt8]) throws
        -> Value
    {
        do { return try JSONDecoder().decode(type, from: Data(bytes)) } catch {
            throw GD2Error(.internal, "cannot decode the answer: \(error)")
        }
    }

    /// `lacksSecret`: the request went over TCP without a token, because no secret was found.
    static func failure(_ status: Int, _ body: [UInt8], lacksSecret: Bool) -> GD2Error {
        let response = try? JSONDecoder().decode(ErrorResponse.self, from: Data(body))
        let code = ErrorCode(httpStatus: status)
        let message =
            response?.errors.map(\.message).joined(separator: "; ")
            ?? "HTTP status \(status): \(String(decoding: body.prefix(200), as: UTF8.self))"
        guard lacksSecret, code == .unauthenticated else { return GD2Error(code, message) }
        return GD2Error(
            code,
            "\(message); to sign requests, use --secret-file with a copy of that node's "
                + TokenSigner.standardFile)
    }
}
