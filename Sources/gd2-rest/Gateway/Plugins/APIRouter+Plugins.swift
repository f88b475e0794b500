import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import RESTAPI
import RESTControl

extension APIRouter {
    /// Adds the plugins' own API, which ours doesn't describe.
    func addPluginCalls(to router: Router<RESTContext>) {
        for method in [HTTPRequest.Method.get, .post, .put, .patch, .delete] {
            for path in ["/v1/plugins/{plugin}", "/v1/plugins/{plugin}/**"] {
                // Access and audit only distinguish reads from changes.
                let description = APIRoute<Void, Void, Void>(
                    "PluginCall", method == .get ? .get : .post, path, "Call a plugin.",
                    traits: [.refusesKey]
                ).description
                let reader = CallReader(description)
                router.on(RouterPath(path), method: method) { request, context in
                    let route = RouteHandler(description) {
                        try await forward($0, request, context)
                    }
                    return try await answer(route, reader.call(request, context), request)
                }
            }
        }
    }

    /// Forwards the call to the plugin, without the caller's token.
    private func forward(_ call: APICall, _ request: Request, _ context: RESTContext) async throws
        -> RouteResponse
    {
        let name = call["plugin"]
        let socket = try await routes.plugins.socket(of: name)
        // The plugin receives its path still percent-encoded.
        let rest = context.parameters.getCatchAll().joined(separator: "/")
        let target = "/\(rest)" + (request.uri.query.map { "?\($0)" } ?? "")
        var headers = [
            "Gd2-User": call.caller.description, "Gd2-Role": call.caller.grant.role.rawValue,
        ]
        headers["Content-Type"] = request.headers[.contentType]
        headers["Accept"] = request.headers[.accept]
        let answer: SocketClient.Answer
        do {
            answer = try await SocketClient().send(
                request.method.rawValue, target, on: socket, headers: headers,
                body: request.method == .get ? nil : call.body)
        } catch {
            throw GD2Error(.unavailable, "cannot reach plugin \(name) at \(socket): \(error)")
        }
        // In a browser, a plugin's response must not run with the privileges of gd2's web page.
        return RouteResponse(
            status: answer.status,
            body: .other(answer.body, mediaType: answer.contentType ?? "application/octet-stream"),
            headers: ["Content-Security-Policy": "sandbox"])
    }
}
