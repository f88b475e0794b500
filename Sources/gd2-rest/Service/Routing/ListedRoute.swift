import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import RESTAPI

/// One route: as `GET /endpoints` lists it, and how it answers.
struct ListedRoute: Sendable {
    var name: String
    var method: HTTPRequest.Method
    var path: String
    /// Of the body; nil: it takes none.
    var request: (any (Decodable & Sendable).Type)?
    /// Nil: the body is empty.
    var response: (any (Encodable & Sendable).Type)?
    /// The statuses of an answer that isn't an error, a dry run or a job to wait for.
    var success = [200]
    /// Of its own; all changes take some besides.
    var query: [QueryParameter] = []
    /// Whether a request without its body is refused.
    var needsBody = true
    /// Whether it answers with server-sent events, each a ``response``.
    var isStream = false
    /// Whether it may have to wait, and so has a time limit.
    var waits = true
    /// Whether its change is a job; other routes refuse `?async=true`.
    var isJob = false
    /// Of a feature's route; see ``access``.
    var ownAccess: RouteAccess?
    /// Of a feature's route; see ``checkNotFrozen(_:)``.
    var worksBesideGlusterd = false
    /// How a change meets an idempotency key.
    var repeats = Repeats.inItsTxn
    /// What a change would do, for `?dry-run=true`; a route without one refuses the parameter.
    var plan: (@Sendable (Request, RESTContext) async throws -> DryRunInfo)?
    var body: Handler

    typealias Handler = @Sendable (Request, RESTContext) async throws -> Response
}

extension ListedRoute {
    /// A read that answers a value as JSON.
    static func get<Answer: Encodable & Sendable>(
        _ name: String, _ path: String, query: [QueryParameter] = [], waits: Bool = true,
        _ answer: @escaping @Sendable (Request, RESTContext) async throws -> Answer
    ) -> ListedRoute {
        ListedRoute(
            name: name, method: .get, path: path, response: Answer.self, query: query, waits: waits
        ) {
            request, context in
            try Response.json(await answer(request, context))
        }
    }

    /// Where the key of a change that is asked for twice is kept.
    enum Repeats {
        /// With the change, by ``Asked/keeping(_:job:answer:)``.
        case inItsTxn
        /// Before and after it: it is made elsewhere.
        case around
        /// Nowhere: there may be no store yet, or the answer holds a secret.
        case never
    }

    /// The same route; an idempotency key is taken before its change and its answer kept after it.
    func keptAround() -> ListedRoute {
        var route = self
        route.repeats = .around
        return route
    }

    /// The same route; it refuses an idempotency key.
    func neverKept() -> ListedRoute {
        var route = self
        route.repeats = .never
        return route
    }

    /// The same route; its change is a job, which can be answered before it ends.
    func asJob() -> ListedRoute {
        var route = self
        route.isJob = true
        return route
    }

    /// The same route with its dry run.
    func planned(
        _ plan: @escaping @Sendable (Request, RESTContext) async throws -> DryRunInfo
    ) -> ListedRoute {
        var route = self
        route.plan = plan
        return route
    }
}

extension Request {
    func query(_ name: String) -> String? { uri.queryParameters[Substring(name)].map(String.init) }

    /// A query parameter that is true or false; one without a value is true.
    func flag(_ name: String) throws(GD2Error) -> Bool {
        guard let value = uri.queryParameters[Substring(name)] else { return false }
        switch value.lowercased() {
        case "", "true", "1", "yes": return true
        case "false", "0", "no": return false
        default:
            throw GD2Error(.invalid, "parameter \(name) must be true or false, not \"\(value)\"")
        }
    }
}
