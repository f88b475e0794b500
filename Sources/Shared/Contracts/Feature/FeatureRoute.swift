public import RESTAPI

/// The handler of a feature's route.
///
/// A change is refused while the store is read-only or the feature's gate is closed. The
/// ``VolumeCore`` that a handler receives contains only the caller's volumes.
public struct FeatureRoute: Sendable {
    public typealias Handler<Body, Value> =
        @Sendable (Body, RouteCall, any VolumeCore) async throws -> Value
    public typealias PlainHandler<Value> =
        @Sendable (RouteCall, any VolumeCore) async throws -> Value

    public let description: RouteDescription
    /// Takes and returns the types in ``description``, or `()` where that has none.
    public let answer: Handler<any Sendable, any Sendable>
    /// The dry run of a change.
    public let plan: Handler<any Sendable, DryRunInfo>?
    /// Returns the `Location` header for a result of ``answer``.
    public let location: @Sendable (any Sendable) -> String?
}

extension APIRoute {
    public func read(_ answer: @escaping FeatureRoute.PlainHandler<Answer>) -> FeatureRoute
    where Body == Void {
        FeatureRoute(
            description: description, answer: { try await answer($1, $2) }, plan: nil,
            location: { _ in nil })
    }

    public func change(
        plan: @escaping FeatureRoute.PlainHandler<DryRunInfo>,
        answer: @escaping FeatureRoute.PlainHandler<Answer>
    ) -> FeatureRoute where Body == Void {
        FeatureRoute(
            description: description, answer: { try await answer($1, $2) },
            plan: { try await plan($1, $2) }, location: { _ in nil })
    }

    /// `location` returns the path of the object that the change has created.
    public func change(
        location: @escaping @Sendable (Answer) -> String? = { _ in nil },
        plan: @escaping FeatureRoute.Handler<Body, DryRunInfo>,
        answer: @escaping FeatureRoute.Handler<Body, Answer>
    ) -> FeatureRoute where Body: Decodable {
        FeatureRoute(
            description: description, answer: { try await answer(Self.body($0), $1, $2) },
            plan: { try await plan(Self.body($0), $1, $2) },
            location: { ($0 as? Answer).flatMap(location) })
    }

    /// Restores the type of a request body that gd2-rest has decoded for this route.
    public static func body(_ body: any Sendable) -> Body {
        guard let body = body as? Body else { preconditionFailure("unexpected request body type") }
        return body
    }
}
