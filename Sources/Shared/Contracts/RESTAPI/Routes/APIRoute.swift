/// The routes of the REST API. Features add theirs in the module FeatureAPI.
public enum API {}

/// A route with its types. The router, the OpenAPI document and the client all use this value.
///
/// `Path` has one `String` for each parameter in the path. `Void` stands for no parameters, no
/// request body or no response body.
public struct APIRoute<Path, Body: Sendable, Answer: Sendable>: Sendable {
    public let description: RouteDescription

    /// The default `access` lets viewers read and admins change. It admits users who are limited to
    /// some volumes only if the path has a `{volume}`.
    package init(
        _ name: String, _ method: RouteDescription.Method, _ path: String, _ summary: String,
        query: [QueryParameter] = [], defaultBody: Body? = nil, status: [Int] = [200],
        access: RouteAccess? = nil, traits: Set<RouteDescription.Trait> = []
    ) {
        let standard = RouteAccess(
            method == .get ? .viewer : .admin,
            isScoped: path.split(separator: "/").contains("{volume}"))
        description = RouteDescription(
            name: name, method: method, path: path, summary: summary,
            request: Body.self == Void.self ? nil : Body.self,
            response: Answer.self == Void.self ? nil : Answer.self, query: query,
            defaultBody: defaultBody, status: status, access: access ?? standard, traits: traits)
    }
}

/// A route without its static types.
public struct RouteDescription: Sendable {
    public enum Method: String, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case delete = "DELETE"
    }

    public enum Trait: Sendable {
        /// The change is a job, and accepts `?async=true`.
        case job
        /// The response is a stream of server-sent events.
        case stream
        /// The change refuses an idempotency key, because it must work without the store or its
        /// response contains a secret.
        case refusesKey
        /// The change is allowed while glusterd manages some nodes.
        case besideGlusterd
    }

    /// The operation ID in OpenAPI, and the name in `GET /endpoints`.
    public let name: String
    public let method: Method
    /// For example `/v1/volumes/{volume}/start`. A final `**` matches the rest of the path.
    public let path: String
    public let summary: String
    public let request: Any.Type?
    public let response: Any.Type?
    /// Excludes `dry-run` and `async`.
    public let query: [QueryParameter]
    /// Replaces an empty request body. If nil, the body is required.
    public let defaultBody: (any Sendable)?
    /// The HTTP status codes for success, starting with the usual one.
    public let status: [Int]
    public let access: RouteAccess
    public let traits: Set<Trait>
}
