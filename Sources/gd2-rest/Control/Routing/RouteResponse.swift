import FoundationEssentials
package import NIOCore
import RESTAPI

/// The result of a route, which the gateway turns into an HTTP response.
package struct RouteResponse: Sendable {
    package enum Body: Sendable {
        case empty
        case json(ByteBuffer)
        case other(ByteBuffer, mediaType: String)
        /// JSON that is too long to encode at once.
        case jsonParts(Producer)
        /// Server-sent events.
        case events(Producer)
    }

    /// Passes the parts of a body to `write`, and returns after the last one.
    package typealias Producer =
        @Sendable @concurrent (_ write: @concurrent (ByteBuffer) async throws -> Void) async throws
        -> Void

    package let status: Int
    package let body: Body
    package internal(set) var headers: [String: String]
    /// The `continue` parameter of the next page of a list.
    package internal(set) var nextPage: String?
    package internal(set) var entityTag: String?

    package init(status: Int, body: Body = .empty, headers: [String: String] = [:]) {
        self.status = status
        self.body = body
        self.headers = headers
    }

    /// The response for a client that does not wait for the job to finish.
    static func accepted(_ job: JobInfo) throws -> RouteResponse {
        RouteResponse(
            status: 202, body: .json(try ByteBuffer(json: job)),
            headers: ["Location": "/v1/jobs/\(job.id)"])
    }
}

/// What a handler returns if the route's `Answer` alone is not enough.
struct Reply<Answer> {
    var body = RouteResponse.Body.empty
    /// Nil means the route's default status.
    var status: Int?
    var headers: [String: String] = [:]
    var nextPage: String?

    func response(usualStatus: Int) -> RouteResponse {
        var response = RouteResponse(status: status ?? usualStatus, body: body, headers: headers)
        response.nextPage = nextPage
        return response
    }
}

extension Reply {
    /// `location` is the path of the object that the change has created.
    init(_ answer: Answer, location: String? = nil) throws where Answer: Encodable {
        self.init(body: .json(try ByteBuffer(json: answer)))
        if let location { headers["Location"] = location }
    }

    init(accepted job: JobInfo) throws {
        let response = try RouteResponse.accepted(job)
        self.init(body: response.body, status: response.status, headers: response.headers)
    }

    /// Encodes `answer`, or has no body if it is `()`.
    init(untyped answer: Answer) throws {
        self.init()
        if let value = answer as? any Encodable { body = .json(try ByteBuffer(json: value)) }
    }
}

extension ByteBuffer {
    /// `value` as JSON with sorted keys.
    package init(json value: some Encodable) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        self.init(bytes: try encoder.encode(value))
    }
}
