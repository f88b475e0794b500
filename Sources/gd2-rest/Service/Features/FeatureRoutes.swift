import Feature
import FoundationEssentials
import HTTPTypes
import Hummingbird
import RESTAPI

/// The routes that features bring.
struct FeatureRoutes: Sendable {
    let features: [Feature]
    let core: FeatureCore

    var listed: [ListedRoute] {
        features.flatMap { feature in feature.routes.map { listed($0, feature) } }
    }

    private func listed(_ route: FeatureRoute, _ feature: Feature) -> ListedRoute {
        var listed = ListedRoute(
            name: route.name, method: Self.method(route.method), path: route.path,
            request: route.request, response: route.response,
            success: [route.location != nil ? 201 : route.saysNoContent ? 204 : 200],
            query: route.query, needsBody: route.absent == nil
        ) { request, context in
            let (body, call) = try await prepare(route, feature, request, context)
            guard
                let answer = try await route.answer(
                    body, call,
                    core.limited(to: context.caller.grant, isChange: route.method != .get))
            else {
                return Response(status: route.saysNoContent ? .noContent : .ok)
            }
            guard let location = route.location?(answer) else { return try Response.json(answer) }
            var response = try Response.json(answer, status: .created)
            response.headers[.location] = location
            return response
        }
        // A change may also be made by nodes, which know no keys.
        listed.repeats = .around
        listed.ownAccess = route.access
        listed.worksBesideGlusterd = route.worksBesideGlusterd
        guard let plan = route.plan else { return listed }
        return listed.planned { request, context in
            let (body, call) = try await prepare(route, feature, request, context)
            return try await plan(
                body, call, core.limited(to: context.caller.grant, isChange: true))
        }
    }

    private func prepare(
        _ route: FeatureRoute, _ feature: Feature, _ request: Request, _ context: RESTContext
    ) async throws -> (body: (any Sendable)?, call: RouteCall) {
        var body: (any Sendable)?
        if let type = route.request {
            body = try await Self.body(type, of: request, absent: route.absent)
        }
        if route.method != .get {
            _ = try await core.volumes.fresh()
            if let gate = feature.gate { try await core.require(gate) }
        }
        var parameters: [String: String] = [:]
        for part in route.path.split(separator: "/") where part.hasPrefix("{") {
            let name = String(part.dropFirst().dropLast())
            let value = try context.parameters.require(name)
            parameters[name] = Self.decoded(value)
        }
        if route.path.hasSuffix("/**") {
            parameters["path"] = context.parameters.getCatchAll()
                .map { Self.decoded(String($0)) }.joined(separator: "/")
        }
        let known = Set(route.query.map(\.name))
        let query = request.uri.queryParameters.map { (String($0.key), String($0.value)) }
            .filter { known.contains($0.0) }
        let call = RouteCall(
            caller: context.caller.description, parameters: parameters,
            query: Dictionary(query) { first, _ in first })
        return (body, call)
    }

    /// The router leaves `%3A` as it is.
    static func decoded(_ part: String) -> String {
        URLComponents(string: "/" + part).map { String($0.path.dropFirst()) } ?? part
    }

    private static func body(
        _ type: (some Decodable & Sendable).Type, of request: Request, absent: (any Sendable)?
    ) async throws -> any Sendable {
        try await opened(type, request, absent)
    }

    private static func opened<Body: Decodable & Sendable>(
        _ type: Body.Type, _ request: Request, _ absent: (any Sendable)?
    ) async throws -> any Sendable {
        guard let absent = absent as? Body else { return try await request.value(type) }
        return try await request.value(type, absent: absent)
    }

    private static func method(_ method: FeatureRoute.Method) -> HTTPRequest.Method {
        switch method {
        case .get: .get
        case .post: .post
        case .put: .put
        case .delete: .delete
        }
    }
}
