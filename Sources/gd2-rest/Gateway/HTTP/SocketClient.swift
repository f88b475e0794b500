import AsyncHTTPClient
import Glibc
import NIOCore
import NIOHTTP1
import RESTControl

/// Sends HTTP requests to a local process over its Unix socket.
struct SocketClient: LocalPrograms {
    struct Answer: Sendable {
        var status: Int
        var contentType: String?
        var body: ByteBuffer
    }

    /// Lives as long as the process.
    private static let http: HTTPClient = {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }()

    func get(_ path: String, on socket: String) async throws -> (status: Int, body: ByteBuffer) {
        let answer = try await send("GET", path, on: socket)
        return (answer.status, answer.body)
    }

    /// Has no timeout, and waits until its task is cancelled. `target` is the path and the query.
    func send(
        _ method: String, _ target: String, on socket: String, headers: [String: String] = [:],
        body: ByteBuffer? = nil
    ) async throws -> Answer {
        var request = HTTPClientRequest(
            url: "http+unix://\(socket.replacing("/", with: "%2F"))\(target)")
        request.method = HTTPMethod(rawValue: method)
        // Disable keep-alive, because the server could close a connection just as it is reused.
        request.headers = HTTPHeaders(
            Array(headers) + [("Host", "localhost"), ("Connection", "close")])
        request.body = body.map { .bytes($0) }
        let response = try await Self.http.execute(request, deadline: .distantFuture)
        return Answer(
            status: Int(response.status.code),
            contentType: response.headers.first(name: "Content-Type"),
            body: try await response.body.collect(upTo: Limits.bodyBytes))
    }
}
