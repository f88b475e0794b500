import FoundationEssentials
import GD2Error
import GlusterModel
package import NIOCore
import RESTAPI
import StoreMirror

/// A request, as the handler of its route receives it.
package struct APICall: Sendable {
    package let caller: Caller
    /// The method, and the path with its query, as the client sent them.
    let method: String
    let target: String
    /// The decoded path parameters. `path` is the part that matches `**`.
    let parameters: [String: String]
    let query: [String: String]
    /// Returns the user's current grant, for a long-lived response. Throws once the token has been
    /// revoked.
    package var currentGrant: (@Sendable () async throws -> Grant)?
    /// Set only for a stream.
    package var lastEventID: String?
    /// These three are set only for a change.
    package var ifMatch: String?
    package var idempotencyKey: String?
    package var body = ByteBuffer()
    /// ``RouteRunner`` sets this before it runs a change.
    var changeRequest: ChangeRequest?

    package init(
        caller: Caller, method: String, target: String, parameters: [String: String],
        query: [String: String]
    ) {
        self.caller = caller
        self.method = method
        self.target = target
        self.parameters = parameters
        self.query = query
    }

    var change: ChangeRequest { changeRequest ?? ChangeRequest(by: caller.description) }

    /// The path's `{volume}`: a name or an ID.
    var volume: String { self["volume"] }

    /// A parameter of the route's path.
    package subscript(name: String) -> String { parameters[name] ?? "" }

    /// The name of the volume in the path, even if the path has its ID.
    func volumeName(in state: @autoclosure () -> ClusterState) -> String? {
        guard let text = parameters["volume"] else { return nil }
        guard let id = VolumeID(text), state().volume(named: text) == nil else { return text }
        return state().volumes[id].map { "\($0.name)" } ?? text
    }

    /// Parses a Boolean query parameter. A parameter without a value is true.
    func flag(_ name: String) throws(GD2Error) -> Bool {
        guard let value = query[name] else { return false }
        switch value.lowercased() {
        case "", "true", "1", "yes": return true
        case "false", "0", "no": return false
        default:
            throw GD2Error(.invalid, "parameter \(name) must be true or false, not \"\(value)\"")
        }
    }

    /// Decodes the body as the request type of `route`. Returns `()` if the route has none.
    func decodedBody(for route: RouteDescription) throws -> any Sendable {
        guard let request = route.request else { return () }
        if body.readableBytes == 0, let standard = route.defaultBody { return standard }
        guard let type = request as? any (Decodable & Sendable).Type else {
            preconditionFailure("the request type of \(route.name) is not Decodable")
        }
        let data = Data(body.readableBytesView)
        do { return try JSONDecoder().decode(type, from: data) } catch let error as DecodingError {
            throw GD2Error(.invalid, DecodingErrorText.text(error, data))
        }
    }
}
