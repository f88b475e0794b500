import AsyncHTTPClient
import Glibc
import NIOCore
import NIOHTTP1
import RESTControl

/// HTTP requests to a program of this node on its Unix socket.
struct SocketClient: LocalPrograms {
    struct Answer: Sendable {
        var status: Int
        var contentType: String?
        var body: ByteBuffer
    }

    /// Used as long as this program runs.
    private static let http: HTTPClient = {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }()

    func get(_ path: String, on socket: String) async throws -> (status: Int, body: ByteBuffer) {
        let answer = try await send("GET", path, on: socket)
        return (answer.status, answer.body)
    }

    /// Waits until its task is cancelled. `target`: path and query.
    func send(
        _ method: String, _ target: String, on socket: String, headers: [String: String] = [:],
        body: ByteBuffer? = nil
    ) async throws -> Answer {
        var request = HTTPClientRequest(
            url: "http+unix://\(socket.replacing("/", with: "%2F"))\(target)")
        request.method = HTTPMethod(rawValue: method)
        // The other side may close a kept connection just when it is used again.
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
