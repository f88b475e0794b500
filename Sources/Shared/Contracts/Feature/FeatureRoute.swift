public import RESTAPI

/// A route of gd2-rest with typed request and response.
///
/// It behaves as gd2-rest's own routes: `GET /endpoints` lists it, it has a time limit, and a
/// change has a dry run and can be repeated with an idempotency key. A change is refused while the
/// store takes none or the feature's gate is closed.
public struct FeatureRoute: Sendable {
    public enum Method: String, Sendable { case get, post, put, delete }

    /// As `GET /endpoints` lists it.
    public let name: String
    public var method: Method
    /// `/v1/volumes/{volume}/bitrot`
    public let path: String
    /// Nil: it takes no body.
    public let request: (any (Decodable & Sendable).Type)?
    /// Nil: it answers 200 with an empty body, as GD2 does.
    public let response: (any (Encodable & Sendable).Type)?
    /// Those of the query's parameters that it is given.
    public var query: [QueryParameter] = []
    /// Nil: viewers may read and admins may change; users who are limited to some volumes only if
    /// the path has a `{volume}`. The ``VolumeCore`` that it gets has only the caller's volumes.
    public var access: RouteAccess?
    /// What an empty body stands for; nil: it is refused.
    public var absent: (any Sendable)?
    /// Where what a change has made is found, by its answer. Then the status is 201.
    public var location: (@Sendable (any Encodable & Sendable) -> String?)?
    /// Whether an empty answer has status 204, as some of GD2's.
    public var saysNoContent = false
    /// Whether the change is allowed while glusterd manages some nodes.
    public var worksBesideGlusterd = false
    /// With a value of ``request``. Gives one of ``response``.
    public let answer: Handler<(any Encodable & Sendable)?>
    /// What a change would do. Reads have none.
    public let plan: Handler<DryRunInfo>?

    public typealias Handler<Value> =
        @Sendable (_ body: (any Sendable)?, RouteCall, any VolumeCore) async throws -> Value

    /// The same route; it is given these parameters of the query.
    public func taking(_ parameters: QueryParameter...) -> FeatureRoute {
        var route = self
        route.query = parameters
        return route
    }

    /// A read.
    public static func get<Answer: Encodable & Sendable>(
        _ name: String, _ path: String,
        _ answer: @escaping @Sendable (RouteCall, any VolumeCore) async throws -> Answer
    ) -> FeatureRoute {
        FeatureRoute(
            name: name, method: .get, path: path, request: nil, response: Answer.self,
            answer: { _, call, core in try await answer(call, core) }, plan: nil)
    }

    /// A change without a body.
    public static func post(
        _ name: String, _ path: String,
        plan: @escaping @Sendable (RouteCall, any VolumeCore) async throws -> DryRunInfo,
        _ change: @escaping @Sendable (RouteCall, any VolumeCore) async throws -> Void
    ) -> FeatureRoute {
        FeatureRoute(
            name: name, method: .post, path: path, request: nil, response: nil,
            answer: { _, call, core in
                try await change(call, core)
                return nil
            }, plan: { _, call, core in try await plan(call, core) })
    }

    /// A change with a body.
    public static func post<Body: Decodable & Sendable>(
        _ name: String, _ path: String, body: Body.Type,
        plan: @escaping @Sendable (Body, RouteCall, any VolumeCore) async throws -> DryRunInfo,
        _ change: @escaping @Sendable (Body, RouteCall, any VolumeCore) async throws -> Void
    ) -> FeatureRoute {
        FeatureRoute(
            name: name, method: .post, path: path, request: body, response: nil,
            answer: { body, call, core in
                try await change(typed(body), call, core)
                return nil
            }, plan: { body, call, core in try await plan(typed(body), call, core) })
    }

    /// A removal.
    public static func delete(
        _ name: String, _ path: String,
        plan: @escaping @Sendable (RouteCall, any VolumeCore) async throws -> DryRunInfo,
        _ change: @escaping @Sendable (RouteCall, any VolumeCore) async throws -> Void
    ) -> FeatureRoute {
        FeatureRoute(
            name: name, method: .delete, path: path, request: nil, response: nil,
            answer: { _, call, core in
                try await change(call, core)
                return nil
            }, plan: { _, call, core in try await plan(call, core) })
    }

    /// A change with a body, which may be absent, and an answer.
    public static func post<Body: Decodable & Sendable, Answer: Encodable & Sendable>(
        _ name: String, _ path: String, absent: Body,
        plan: @escaping @Sendable (Body, RouteCall, any VolumeCore) async throws -> DryRunInfo,
        answer change:
            @escaping @Sendable (Body, RouteCall, any VolumeCore) async throws -> Answer
    ) -> FeatureRoute {
        FeatureRoute(
            name: name, method: .post, path: path, request: Body.self, response: Answer.self,
            absent: absent,
            answer: { body, call, core in try await change(typed(body), call, core) },
            plan: { body, call, core in try await plan(typed(body), call, core) })
    }

    private static func typed<Body>(_ body: (any Sendable)?) -> Body {
        guard let body = body as? Body else { preconditionFailure("a body of another type") }
        return body
    }
}

extension [FeatureRoute] {
    /// The same routes with another ``FeatureRoute/access`` to their changes and reads.
    public func needing(_ role: Role, toRead: Role = .viewer, isScoped: Bool = true) -> Self {
        map { route in
            var route = route
            route.access = RouteAccess(route.method == .get ? toRead : role, isScoped: isScoped)
            return route
        }
    }
}
