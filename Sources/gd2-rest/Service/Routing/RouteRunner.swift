import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI
import StoreAPI

/// What all routes have in common: limits, dry runs, preconditions and idempotency keys.
struct RouteRunner: Sendable {
    let repeated: RepeatedRequests
    let tags: EntityTags
    private let bodies = BodyMemory()
    private let load = RequestLoad()

    func answer(_ route: ListedRoute, _ request: Request, _ context: RESTContext) async throws
        -> Response
    {
        guard route.waits else { return try await run(route, request, context) }
        return try await load.admitting(context.caller) {
            try await Self.limited { try await run(route, request, context) }
        }
    }

    private func run(_ route: ListedRoute, _ request: Request, _ context: RESTContext) async throws
        -> Response
    {
        guard route.method != .get else {
            // Taken first: a tag that is older than the answer can only cause a refusal.
            let tag = tags.current(route, context)
            var response = try await route.body(request, context)
            response.headers[.eTag] = tag
            return response
        }
        let isDry = try request.flag(dryRunParameter)
        guard !isDry || route.plan != nil else { throw Self.unsupported("dry-run=true", route) }
        var request = request
        var share = BodyMemoryLease(of: bodies)
        defer { share.giveBack() }
        let buffer = try await request.collect(&share)
        request.body = RequestBody(buffer: buffer)
        if isDry, let plan = route.plan {
            _ = try await tags.require(route, request, context)
            return try Response.json(await plan(request, context))
        }
        let asked = try ChangeRequest(request, buffer, context.caller)
        return try await change(route, asked, request, context)
    }

    /// A change with an idempotency key that was used before gets the first answer again.
    private func change(
        _ route: ListedRoute, _ asked: ChangeRequest, _ request: Request, _ context: RESTContext
    ) async throws -> Response {
        guard !asked.isAsync || route.isJob else { throw Self.unsupported("async=true", route) }
        let body: ListedRoute.Handler = { request, context in
            let expected = try await tags.require(route, request, context)
            var context = context
            context.asked = asked
            context.asked?.expected = expected
            return try await route.body(request, context)
        }
        switch route.repeats {
        case .inItsTxn: return try await answerOnce(asked, request, context, body)
        case .around: return try await repeated.once(asked) { try await body(request, context) }
        case .never:
            guard asked.key == nil else { throw Self.unsupported(idempotencyHeader, route) }
            return try await body(request, context)
        }
    }

    private func answerOnce(
        _ asked: ChangeRequest, _ request: Request, _ context: RESTContext,
        _ body: ListedRoute.Handler
    ) async throws -> Response {
        do { return try await body(request, context) } catch {
            // Nothing was done, and the store that knows of the first request is away.
            if TransactionRunner.failure(error).code == .unavailable { throw error }
            // The failure may be what comes of asking twice.
            let first: Response?
            do { first = try await repeated.answer(to: asked) } catch is StoreError { throw error }
            guard let first else { throw error }
            return first
        }
    }

    private static func limited(
        _ body: @escaping @Sendable () async throws -> Response
    ) async throws -> Response {
        try await withThrowingTaskGroup(of: Response.self) { group in
            group.addTask { try await body() }
            group.addTask {
                try await Task.sleep(for: .seconds(Limits.requestSeconds))
                throw GD2Error(
                    .timedOut,
                    "not done within \(Limits.requestSeconds) s; it continues or is undone in "
                        + "the background: see glustercli job list")
            }
            defer { group.cancelAll() }
            guard let response = try await group.next() else { throw CancellationError() }
            return response
        }
    }

    private static func unsupported(_ what: String, _ route: ListedRoute) -> GD2Error {
        GD2Error(
            .invalid, "\(route.method) \(route.path) does not support \(what); nothing was changed")
    }
}
