import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI
import RESTControl

extension Response {
    init(_ result: RouteResponse, to request: Request) {
        let status = HTTPResponse.Status(code: result.status)
        switch result.body {
        case .empty: self.init(status: status)
        case .json(let json): self = .json(json, status: status)
        case .jsonParts(let produce): self = .json(ResponseBody(produce), status: status)
        case .other(let bytes, let mediaType):
            self.init(
                status: status, headers: [.contentType: mediaType],
                body: ResponseBody(byteBuffer: bytes))
        case .events(let produce):
            var headers: HTTPFields = [
                .contentType: "text/event-stream; charset=UTF-8", .cacheControl: "no-store",
            ]
            // nginx would otherwise buffer the events.
            if let buffering = HTTPField.Name("X-Accel-Buffering") { headers[buffering] = "no" }
            self.init(status: status, headers: headers, body: ResponseBody(produce))
        }
        for (name, value) in result.headers {
            if let name = HTTPField.Name(name) { headers[name] = value }
        }
        if let next = result.nextPage { link(toPage: next, after: request) }
        if let tag = result.entityTag { headers[.eTag] = tag }
    }

    /// Adds the link to the next page (RFC 8288).
    private mutating func link(toPage next: String, after request: Request) {
        guard let link = HTTPField.Name("Link") else { return }
        let kept = (request.uri.query ?? "").split(separator: "&").filter {
            !$0.hasPrefix("continue=")
        }
        let query = (kept + ["continue=\(next)"]).joined(separator: "&")
        headers[link] = "<\(request.uri.path)?\(query)>; rel=\"next\""
    }

    /// `value` as JSON with sorted keys.
    static func json(
        _ value: some Encodable, status: HTTPResponse.Status = .ok
    ) throws -> Response {
        json(try ByteBuffer(json: value), status: status)
    }

    /// A response with JSON that is already encoded.
    static func json(_ json: ByteBuffer, status: HTTPResponse.Status = .ok) -> Response {
        .json(ResponseBody(byteBuffer: json), status: status)
    }

    static func json(_ body: ResponseBody, status: HTTPResponse.Status = .ok) -> Response {
        Response(status: status, headers: [.contentType: jsonType], body: body)
    }

    static let jsonType = "application/json; charset=UTF-8"

    /// An error response in GD2's format.
    static func failure(_ error: GD2Error) -> Response {
        let status = HTTPResponse.Status(code: error.code.httpStatus)
        let shown = GD2Error(
            error.code, Redaction.text(error.message), fields: Redaction.fields(error.fields))
        guard var response = try? json(ErrorResponse(shown), status: status) else {
            return Response(status: status)
        }
        if [.unavailable, .tooManyRequests].contains(error.code) {
            response.headers[.retryAfter] = "1"
        }
        return response
    }
}

extension ResponseBody {
    fileprivate init(_ produce: @escaping RouteResponse.Producer) {
        self.init { writer in
            try await produce { try await writer.write($0) }
            try await writer.finish(nil)
        }
    }
}
