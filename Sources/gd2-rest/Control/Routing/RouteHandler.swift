import Feature
package import RESTAPI

/// A route's description and its handler.
package struct RouteHandler: Sendable {
    /// Where the idempotency key of a change is stored, unless the route refuses keys.
    enum Repeats {
        /// In the change's own write, by ``ChangeRequest/keeping(_:job:answer:)``.
        case inItsTxn
        /// Before and after the change, which another daemon performs.
        case around
    }

    package let description: RouteDescription
    let answer: @Sendable (APICall) async throws -> RouteResponse
    /// False if the route never blocks on another program, and therefore needs no time limit.
    package internal(set) var waits = true
    var repeats = Repeats.around
    var isOfFeature = false
    /// The dry run of a change. A route without one refuses `?dry-run=true`.
    var plan: (@Sendable (APICall) async throws -> DryRunInfo)?

    package init(
        _ description: RouteDescription,
        answer: @escaping @Sendable (APICall) async throws -> RouteResponse
    ) {
        self.description = description
        self.answer = answer
    }
}

extension RouteHandler {
    typealias Handler<Body, Value> = @Sendable (Body, APICall) async throws -> Value

    static func read<Path, Answer: Encodable>(
        _ route: APIRoute<Path, Void, Answer>, waits: Bool = true,
        _ answer: @escaping @Sendable (APICall) async throws -> Answer
    ) -> RouteHandler {
        reply(route, waits: waits) { try Reply(await answer($0)) }
    }

    /// A read that returns a ``Reply``.
    static func reply<Path, Answer>(
        _ route: APIRoute<Path, Void, Answer>, waits: Bool = true,
        _ reply: @escaping @Sendable (APICall) async throws -> Reply<Answer>
    ) -> RouteHandler {
        let status = route.description.status[0]
        var handler = RouteHandler(route.description) {
            try await reply($0).response(usualStatus: status)
        }
        handler.waits = waits
        return handler
    }

    static func change<Path, Body, Answer>(
        _ route: APIRoute<Path, Body, Answer>, _ repeats: Repeats = .around,
        plan: @escaping Handler<Body, DryRunInfo>, answer: @escaping Handler<Body, Answer>
    ) -> RouteHandler {
        change(route, repeats, plan: plan, reply: { try Reply(untyped: await answer($0, $1)) })
    }

    /// With `ignoresBody`, the closures receive the default body regardless of what the client
    /// sent.
    static func change<Path, Body, Answer>(
        _ route: APIRoute<Path, Body, Answer>, _ repeats: Repeats = .around,
        ignoresBody: Bool = false, plan: @escaping Handler<Body, DryRunInfo>,
        reply: @escaping Handler<Body, Reply<Answer>>
    ) -> RouteHandler {
        let description = route.description
        @Sendable func body(of call: APICall) throws -> Body {
            let ignored = ignoresBody ? description.defaultBody : nil
            return APIRoute<Path, Body, Answer>.body(
                try ignored ?? call.decodedBody(for: description))
        }
        var handler = RouteHandler(description) {
            try await reply(body(of: $0), $0).response(usualStatus: description.status[0])
        }
        handler.repeats = repeats
        handler.plan = { try await plan(body(of: $0), $0) }
        return handler
    }
}
