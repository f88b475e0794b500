import HTTPTypes
import Hummingbird
import HummingbirdCore
import RESTAPI
import RESTControl

/// Turns the HTTP requests of one route into calls. The body is read later.
struct CallReader: Sendable {
    private static let idempotencyKey = HTTPField.Name(idempotencyHeader)
    private static let lastEventID = HTTPField.Name("Last-Event-ID")

    private let names: [String]
    private let hasCatchAll: Bool
    private let isChange: Bool
    private let isStream: Bool

    init(_ route: RouteDescription) {
        names = route.path.split(separator: "/").filter { $0.hasPrefix("{") }.map {
            String($0.dropFirst().dropLast())
        }
        hasCatchAll = route.path.hasSuffix("/**")
        isChange = route.method != .get
        isStream = route.traits.contains(.stream)
    }

    func call(_ request: Request, _ context: RESTContext) throws -> APICall {
        var (parameters, query) = ([String: String](), [String: String]())
        for name in names { parameters[name] = Self.decoded(try context.parameters.require(name)) }
        if hasCatchAll {
            parameters["path"] = Self.decoded(
                context.parameters.getCatchAll().joined(separator: "/"))
        }
        // The first of several values wins.
        for (name, value) in request.uri.queryParameters.reversed() {
            query[String(name)] = String(value)
        }
        var call = APICall(
            caller: context.caller, method: request.method.rawValue, target: request.uri.string,
            parameters: parameters, query: query)
        call.currentGrant = context.currentGrant
        if isStream { call.lastEventID = Self.lastEventID.flatMap { request.headers[$0] } }
        if isChange {
            call.ifMatch = request.headers[.ifMatch]
            call.idempotencyKey = Self.idempotencyKey.flatMap { request.headers[$0] }
        }
        return call
    }

    /// Removes the percent-encoding (RFC 3986, section 2.1), which the router leaves in place.
    /// A `%` that is not followed by two hexadecimal digits is kept as is.
    private static func decoded(_ text: String) -> String {
        guard text.utf8.contains(UInt8(ascii: "%")) else { return text }
        var bytes: [UInt8] = []
        var rest = Array(text.utf8)[...]
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                rest.prefix(2).allSatisfy({ Character(UnicodeScalar($0)).isHexDigit }),
                let coded = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(coded)
                rest.removeFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
