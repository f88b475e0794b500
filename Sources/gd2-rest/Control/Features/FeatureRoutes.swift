import Feature
import RESTAPI
import StoreSchema

/// The routes that features provide.
struct FeatureRoutes: Sendable {
    let features: [ControlPart]
    let core: FeatureCore

    var listed: [RouteHandler] {
        features.flatMap { part in part.routes.map { handler(for: $0, gate: part.feature.gate) } }
    }

    private func handler(for route: FeatureRoute, gate: FeatureGate?) -> RouteHandler {
        let description = route.description
        var handler = RouteHandler(description) { call in
            let answer = try await run(route.answer, description, call, gate)
            var reply = try Reply(untyped: answer)
            reply.headers["Location"] = route.location(answer)
            return reply.response(usualStatus: description.status[0])
        }
        // Part of the change may run on nodes, which do not handle idempotency keys.
        handler.repeats = .around
        handler.isOfFeature = true
        if let plan = route.plan { handler.plan = { try await run(plan, description, $0, gate) } }
        return handler
    }

    private func run<Value>(
        _ handler: FeatureRoute.Handler<any Sendable, Value>, _ route: RouteDescription,
        _ call: APICall, _ gate: FeatureGate?
    ) async throws -> Value {
        let (body, isChange) = (try call.decodedBody(for: route), route.method != .get)
        if isChange {
            _ = try await core.cluster.fresh()
            if let gate { try await core.require(gate) }
        }
        let query = call.query.filter { name, _ in route.query.contains { $0.name == name } }
        var request = RouteCall(
            caller: call.caller.description, parameters: call.parameters, query: query)
        request.isAdmin = call.caller.grant.role == .admin
        return try await handler(
            body, request, core.limited(to: call.caller.grant, isChange: isChange))
    }
}
