import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI
import RESTControl
import StoreMirror

/// Passes HTTP requests to their handlers, within the limits of load, memory and time.
struct APIRouter: Sendable {
    let routes: Routes
    private let bodies = BodyMemory()
    private let load = RequestLoad()

    func responder() -> any HTTPResponder<RESTContext> {
        let router = Router(context: RESTContext.self)
        let listed = routes.listed.map(\.description)
        for route in routes.listed {
            let reader = CallReader(route.description)
            router.on(RouterPath(route.description.path), method: .init(route.description.method)) {
                request, context in
                try await answer(route, reader.call(request, context), request)
            }
        }
        addPluginCalls(to: router)
        for (path, routes) in Dictionary(grouping: listed, by: \.path) {
            refuseOthers(than: routes.map { .init($0.method) }, at: path, router)
        }
        router.post(RouterPath(CommandSpanReq.path)) { request, _ in
            try await CommandSpans.take(request)
        }
        WebPage.add(to: router)
        let endpoints = listed.map(Endpoint.init)
        router.get("/endpoints") { _, _ in try Response.json(endpoints) }
        router.get("/v1/openapi.json") { _, _ in
            Response.json(ByteBuffer(string: openAPIDocument()))
        }
        for path in ["/endpoints", "/v1/openapi.json"] {
            refuseOthers(than: [.get], at: path, router)
        }
        return router.buildResponder()
    }

    func answer(_ route: RouteHandler, _ call: APICall, _ request: Request) async throws -> Response
    {
        try routes.runner.authorize(route, call)
        guard let trace = RequestTrace(route.description, request, routes.mirror.view) else {
            return try await admit(route, call, request)
        }
        return await trace.run { try await admit(route, call, request) }
    }

    private func admit(_ route: RouteHandler, _ call: APICall, _ request: Request) async throws
        -> Response
    {
        guard route.waits else { return try await run(route, call, request) }
        return try await load.admitting(call.caller) {
            try await Self.limited { try await run(route, call, request) }
        }
    }

    private func run(_ route: RouteHandler, _ call: APICall, _ request: Request) async throws
        -> Response
    {
        guard route.description.method != .get else {
            return Response(try await routes.runner.read(route, call), to: request)
        }
        try routes.runner.checkDryRun(route, call)
        var share = BodyMemoryLease(of: bodies)
        defer { share.giveBack() }
        var call = call
        call.body = try await request.collect(&share)
        return Response(try await routes.runner.change(route, call), to: request)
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
                    "the request timed out after \(Limits.requestSeconds) s; any change that it "
                        + "started will be completed or rolled back in the background (see "
                        + "glustercli job list)"
                )
            }
            defer { group.cancelAll() }
            guard let response = try await group.next() else { throw CancellationError() }
            return response
        }
    }

    /// 405 for the other methods of a path that exists (RFC 9110, section 15.5.6).
    private func refuseOthers(
        than methods: [HTTPRequest.Method], at path: String, _ router: Router<RESTContext>
    ) {
        let allowed = methods.map(\.rawValue).sorted().joined(separator: ", ")
        let known: [HTTPRequest.Method] = [
            .get, .head, .post, .put, .patch, .delete, .options, .trace,
        ]
        for method in known where !methods.contains(method) {
            router.on(RouterPath(path), method: method) { _, _ in
                let error = ErrorResponse.Entry(message: "this path only supports \(allowed)")
                var response = try Response.json(
                    ErrorResponse(errors: [error]), status: .methodNotAllowed)
                response.headers[.allow] = allowed
                return response
            }
        }
    }
}

extension HTTPRequest.Method {
    fileprivate init(_ method: RouteDescription.Method) {
        switch method {
        case .get: self = .get
        case .post: self = .post
        case .put: self = .put
        case .delete: self = .delete
        }
    }
}
