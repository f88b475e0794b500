import AsyncHTTPClient
import GD2Error
import Glibc
import GlusterModel
import NIOCore
import NIOHTTP1
import NIOPosix

/// Posts to webhooks and to the trace collector.
enum OutboundHTTP {
    /// Lives as long as the process. Redirects are not followed, because they could lead anywhere.
    private static let http: HTTPClient = {
        var configuration = HTTPClient.Configuration(
            redirectConfiguration: .disallow,
            timeout: .init(connect: .milliseconds(Limits.webhookConnectMs)))
        // The caller retries.
        configuration.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }()

    /// Returns the HTTP status of the response.
    static func send(_ event: WebhookPost) async throws(GD2Error) -> Int {
        var request = HTTPClientRequest(url: event.url)
        request.method = .POST
        request.headers = HTTPHeaders(event.headers.sorted { $0.key < $1.key })
        request.body = .bytes(ByteBuffer(string: event.body))
        do {
            let response = try await http.execute(
                request, timeout: .milliseconds(Limits.webhookMs))
            _ = try? await response.body.collect(upTo: Limits.webhookAnswerBytes)
            return Int(response.status.code)
        } catch {
            throw GD2Error(.unavailable, "cannot reach \(event.url): \(reason(error))")
        }
    }

    private static func reason(_ error: any Error) -> String {
        switch error {
        case let error as IOError: String(cString: strerror(error.errnoCode))
        case let error as HTTPClientError
        where [.deadlineExceeded, .readTimeout, .connectTimeout].contains(error):
            "no response within \(Limits.webhookMs / 1_000) s"
        case let error as NIOConnectionError:
            error.connectionErrors.first.map { reason($0.error) }
                ?? "unknown host \(error.host)"
        default: "\(error)"
        }
    }
}
