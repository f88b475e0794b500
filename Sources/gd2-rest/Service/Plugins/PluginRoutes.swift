import GD2Error
import HTTPTypes
import Hummingbird
import HummingbirdCore
import NIOCore
import RESTAPI

/// Registers plugins, and passes requests below `/v1/plugins/NAME` on to them.
struct PluginRoutes: Sendable {
    let plugins: Plugins
    let local: LocalStore
    private static let path = "/v1/plugins"

    var listed: [ListedRoute] {
        [
            .get("PluginList", Self.path) { _, _ in
                await plugins.all(within: local.patient.waits.read)
            },
            ListedRoute(
                name: "PluginRegister", method: .post, path: Self.path, request: PluginReq.self,
                success: [204]
            ) { request, _ in
                try await plugins.register(request.value(PluginReq.self), isDryRun: false)
                return Response(status: .noContent)
            }.neverKept().planned { request, _ in
                let body = try await request.value(PluginReq.self)
                try await plugins.register(body, isDryRun: true)
                return Self.plan(.create, body.name, "registered")
            },
            ListedRoute(
                name: "PluginRemove", method: .delete, path: Self.path, success: [204],
                query: [.text("name")]
            ) { request, _ in
                try await plugins.remove(request.query("name") ?? "", isDryRun: false)
                return Response(status: .noContent)
            }.neverKept().planned { request, _ in
                let name = request.query("name") ?? ""
                try await plugins.remove(name, isDryRun: true)
                return Self.plan(.delete, name, "removed")
            },
        ]
    }

    /// The plugins' own API, which ours doesn't describe.
    var forwarded: [ListedRoute] {
        [HTTPRequest.Method.get, .post, .put, .patch, .delete].flatMap { method in
            ["/{plugin}", "/{plugin}/**"].map { rest in
                ListedRoute(name: "PluginCall", method: method, path: Self.path + rest) {
                    try await forward($0, $1)
                }.neverKept()
            }
        }
    }

    private static func plan(_ action: PendingChange.Action, _ name: String, _ verb: String)
        -> DryRunInfo
    {
        DryRunInfo(changes: [
            PendingChange(action, "plugin/\(name)", "plugin \(name) would be \(verb)")
        ])
    }

    /// The caller's token stays here.
    private func forward(_ request: Request, _ context: RESTContext) async throws -> Response {
        let name = try context.parameters.require("plugin")
        let client = try await plugins.client(of: name)
        let rest = context.parameters.getCatchAll().joined(separator: "/")
        let target = "/\(rest)" + (request.uri.query.map { "?\($0)" } ?? "")
        var headers = [
            "Gd2-User": context.caller.description, "Gd2-Role": context.caller.grant.role.rawValue,
        ]
        headers["Content-Type"] = request.headers[.contentType]
        headers["Accept"] = request.headers[.accept]
        let body =
            request.method == .get ? nil : try await request.body.collect(upTo: Limits.bodyBytes)
        let answer: SocketClient.Answer
        do {
            answer = try await client.send(
                request.method.rawValue, target, headers: headers, body: body)
        } catch {
            throw GD2Error(
                .unavailable, "no answer from plugin \(name) on \(client.socket): \(error)")
        }
        // In a browser, its answer must not run with the rights of our own page.
        return Response(
            status: .init(code: answer.status),
            headers: [
                .contentType: answer.contentType ?? "application/octet-stream",
                .contentSecurityPolicy: "sandbox",
            ], body: ResponseBody(byteBuffer: answer.body))
    }
}

extension DoctorInfo {
    mutating func add(_ plugins: [PluginInfo]) {
        checks += plugins.count
        for plugin in plugins {
            guard let problem = plugin.problem else { continue }
            findings.append(
                FindingInfo(
                    code: "PLUGIN_UNHEALTHY", severity: "warning", kind: "node", name: node,
                    why: "plugin \(plugin.name): \(problem)",
                    next: "check its service, or remove it if it is gone for good",
                    command: "glustercli plugin remove \(plugin.name)"))
        }
    }
}
