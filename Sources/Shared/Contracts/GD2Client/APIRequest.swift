public import GD2Error
public import RESTAPI

/// A route with its path parameters filled in.
///
///     try await client.get(API.volumeInfo("gv0"))
///     try await client.send(API.volumeStart("gv0", body: VolumeStartReq()))
public struct APIRequest<Answer>: Sendable {
    public let route: RouteDescription
    /// Includes the query.
    public private(set) var path: String
    public let body: (any Encodable & Sendable)?

    public var method: String { route.method.rawValue }

    /// The same request with another query parameter, or unchanged if `value` is nil.
    public func query(_ name: String, _ value: String?) -> Self {
        assert(
            route.query.contains { $0.name == name }
                || [dryRunParameter, asyncParameter].contains(name),
            "\(route.name) has no parameter \(name)")
        guard let value else { return self }
        var request = self
        request.path += "\(path.contains("?") ? "&" : "?")\(name)=\(RoutePath.escaped(value))"
        return request
    }

    /// For code that chooses between routes with different response types.
    public var ignoringAnswer: APIRequest<Void> {
        APIRequest<Void>(route: route, path: path, body: body)
    }
}

/// A successful response. The body is decoded only on demand, because it can be empty when an
/// idempotency key is used again.
public struct APIResponse<Answer>: Sendable {
    public let body: [UInt8]
    /// The names are in lower case.
    public let headers: [String: String]
}

extension APIResponse where Answer: Decodable {
    public var value: Answer { get throws { try APIClient.decode(Answer.self, body) } }
}

extension APIClient {
    public func get<Answer: Decodable>(_ request: APIRequest<Answer>) async throws -> Answer {
        precondition(request.route.method == .get, "\(request.route.name) is not a GET route")
        return try await get(request.path, as: Answer.self)
    }

    /// With an idempotency `key`, the request is sent again if the connection breaks.
    @discardableResult
    public func send<Value>(_ request: APIRequest<Value>, key: String? = nil) async throws
        -> APIResponse<Value>
    {
        let answer = try await send(request.method, request.path, request.body, key: key)
        return APIResponse(body: answer.body, headers: answer.headers)
    }
}

extension APIRoute {
    public func callAsFunction() -> APIRequest<Answer> where Path == Void, Body == Void {
        APIRequest(route: description, path: description.path, body: nil)
    }

    /// `body` may be nil if the route has a default body.
    public func callAsFunction(body: Body?) -> APIRequest<Answer>
    where Path == Void, Body: Encodable {
        APIRequest(route: description, path: description.path, body: body)
    }

    public func callAsFunction(_ name: String) throws(GD2Error) -> APIRequest<Answer>
    where Path == String, Body == Void {
        try request([name], nil)
    }

    public func callAsFunction(_ name: String, body: Body?) throws(GD2Error) -> APIRequest<Answer>
    where Path == String, Body: Encodable {
        try request([name], body)
    }

    public func callAsFunction(_ first: String, _ second: String) throws(GD2Error)
        -> APIRequest<Answer> where Path == (String, String), Body == Void
    {
        try request([first, second], nil)
    }

    public func callAsFunction(_ first: String, _ second: String, body: Body?) throws(GD2Error)
        -> APIRequest<Answer> where Path == (String, String), Body: Encodable
    {
        try request([first, second], body)
    }

    private func request(_ values: [String], _ body: (any Encodable & Sendable)?) throws(GD2Error)
        -> APIRequest<Answer>
    {
        APIRequest(
            route: description, path: try RoutePath.filling(description.path, values), body: body)
    }
}
