import RESTAPI

/// Registers plugins. The gateway forwards the requests below `/v1/plugins/NAME` to them.
struct PluginRoutes: Sendable {
    let plugins: Plugins
    let local: LocalStore

    var listed: [RouteHandler] {
        [
            .read(API.pluginList) { _ in await plugins.all(within: local.patient.waits.read) },
            .change(API.pluginRegister) { body, _ in
                try await plugins.register(body, isDryRun: true)
                return Self.plan(.create, body.name, "registered")
            } answer: { body, _ in
                try await plugins.register(body, isDryRun: false)
            },
            .change(API.pluginRemove) { _, call in
                let name = call.query["name"] ?? ""
                try await plugins.remove(name, isDryRun: true)
                return Self.plan(.delete, name, "removed")
            } answer: { _, call in
                try await plugins.remove(call.query["name"] ?? "", isDryRun: false)
            },
        ]
    }

    private static func plan(_ action: PendingChange.Action, _ name: String, _ verb: String)
        -> DryRunInfo
    {
        DryRunInfo(changes: [
            PendingChange(action, "plugin/\(name)", "plugin \(name) would be \(verb)")
        ])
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
                    next: "check the plugin's service; if the plugin is no longer installed, run",
                    command: "glustercli plugin delete \(plugin.name)"))
        }
    }
}
