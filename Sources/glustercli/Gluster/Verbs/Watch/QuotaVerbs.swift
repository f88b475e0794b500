import CLIClient
import CLICommands
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

/// `volume quota` and `volume inode-quota`, with the phrases of GlusterFS's glusterd-quota.c.
enum GlusterQuota {
    static let verb = GlusterVerb(
        name: "volume quota",
        usage: "<VOLNAME> {enable|disable|list [<path> ...]|list-objects [<path> ...] "
            + "|remove <path>|remove-objects <path> |default-soft-limit <percent> "
            + "|limit-usage <path> <size> [<percent>] |limit-objects <path> <number> [<percent>] "
            + "|alert-time <time>|soft-timeout <time>|hard-timeout <time>}",
        summary: "Enable/disable and configure quota for <VOLNAME>", least: 2
    ) { arguments, cluster in
        let given = try GlusterArguments(arguments, cluster.call, required: ["<name>", "<action>"])
        let action: QuotaAction
        do { action = try QuotaAction(given.arguments[1], given.arguments(from: 2)) } catch {
            let typed = given.arguments(from: 1).joined(separator: " ")
            throw SyntaxRefusal("Invalid quota option : \(typed)")
        }
        do { return try await run(action, given, cluster) } catch {
            throw failure(error, of: action)
        }
    }

    static let inodeVerb = GlusterVerb(
        name: "volume inode-quota", usage: "<VOLNAME> enable",
        summary: "Enable/disable inode-quota for <VOLNAME>", least: 2, most: 2
    ) { arguments, cluster in
        guard arguments[1] == "enable" else {
            throw SyntaxRefusal("Invalid quota option : \(arguments[1])")
        }
        // Inode quota is enabled and disabled together with quota.
        do {
            let volume = try await started(arguments[0], cluster)
            guard volume.options["features.quota"] == "on" else { throw Refusal(disabled) }
            throw Refusal(
                volume.options["features.inode-quota"] == "on"
                    ? "Inode Quota is already enabled"
                    : "inode quota cannot be added while quota is already enabled; disable quota "
                        + "(this removes all limits), enable it again, then set the limits again"
            )
        } catch { throw failure(error, of: .enable) }
    }

    private static let disabled = "Quota is disabled, please enable quota"
    private static let cliOp = XML("cliOp", "volQuota")
    /// How long `enable` waits for the cleanup that follows `disable`.
    private static let cleanup = Polling(limit: .seconds(60), pause: .seconds(1))

    /// Converts an error to glusterd's format.
    static func failure(_ error: any Error, of action: QuotaAction) -> any Error {
        guard var message = (error as? Refusal)?.message ?? (error as? GD2Error)?.message else {
            return error
        }
        var advice = ""
        if case .limit(let limit, _) = action, (error as? GD2Error)?.code == .notFound {
            message =
                "Failed to get trusted.gfid attribute on path \(limit.path). "
                + "Reason : No such file or directory"
            advice = "\nplease enter the path relative to the volume"
        }
        var refusal = Refusal(message, line: "quota command failed : \(message)\(advice)")
        refusal.xml = [cliOp]
        if case .list(let paths, _) = action, paths.isEmpty { refusal.status = 2 }
        return refusal
    }

    private static func started(_ name: String, _ cluster: GlusterCluster) async throws
        -> VolumeInfo
    {
        let volume = try await cluster.volume(name)
        guard volume.state == .started else {
            throw Refusal("Volume is stopped, start volume before executing quota command.")
        }
        return volume
    }

    private static func run(
        _ action: QuotaAction, _ given: GlusterArguments, _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let isEnabled = try await cluster.volume(given.name).options["features.quota"] == "on"
        switch action {
        case .status: return try await given.show(action.operation(on: given.name))
        case .list(let paths, let kind):
            _ = try await started(given.name, cluster)
            guard isEnabled else { throw Refusal(disabled) }
            if !paths.isEmpty { return try await list(paths, kind, of: given.name, cluster) }
            if cluster.call.isXML { return try await listAllAsXML(kind, of: given.name, cluster) }
            return try await given.show(action.operation(on: given.name))
        case .enable:
            guard !isEnabled else { throw Refusal("Quota is already enabled") }
            _ = try await started(given.name, cluster)
            try await waitForCleanup(of: given.name, cluster)
        case .limit, .remove:
            _ = try await started(given.name, cluster)
            guard isEnabled else { throw Refusal(disabled) }
        case .disable: guard isEnabled else { throw Refusal(disabled) }
        // Settings such as the timeouts can be changed in advance.
        case .option: break
        }
        try await given.run(action.operation(on: given.name))
        return Reply(text: "volume quota : success\n", xml: [cliOp])
    }

    /// glusterd accepts `enable` right after `disable`, but gd2 first removes the old metadata.
    private static func waitForCleanup(of name: String, _ cluster: GlusterCluster) async throws {
        _ = try await cleanup.wait {
            let crawls = try await cluster.get(API.quotaStatus(name)).bricks
            return !crawls.contains { $0.state == .running }
        }
    }

    /// A missing directory is reported on standard error, and does not fail the command.
    private static func list(
        _ paths: [String], _ kind: LimitKind, of name: String, _ cluster: GlusterCluster
    ) async throws -> Reply {
        var found: [DirectoryUsage] = []
        for path in paths {
            do {
                found += try await kind.usage(at: [path], of: name, cluster.common.client)
            } catch let error as GD2Error where error.code == .notFound {
                let padding = String(repeating: " ", count: max(0, 40 - path.count))
                writeError("\(path.onOneLine)\(padding) No such file or directory")
            }
        }
        return Reply(
            text: kind.table(of: found), xml: [XML("volQuota", found.map { $0.glusterXML(kind) })])
    }

    private static func listAllAsXML(_ kind: LimitKind, of name: String, _ cluster: GlusterCluster)
        async throws -> Reply?
    {
        let found = try await kind.usage(at: [], of: name, cluster.common.client)
        guard found.isEmpty else {
            return Reply(text: "", xml: [XML("volQuota", found.map { $0.glusterXML(kind) })])
        }
        // glusterd reports an empty list as a failure, but exits with 0.
        let message = "No \(kind == .size ? "" : "inode ")quota configured on volume \(name)"
        try write(Reply(text: "", xml: [cliOp], message: message).xmlText(-1))
        return nil
    }
}

extension DirectoryUsage {
    /// cli-xml-output.c, cli_quota_xml_output and cli_quota_object_xml_output.
    fileprivate func glusterXML(_ kind: LimitKind) -> XML {
        let limit = kind.state(of: self)
        let text = { (value: Int64?) in value.map { "\($0)" } ?? "N/A" }
        let answer = { (value: Bool?) in value.map { $0 ? "Yes" : "No" } ?? "N/A" }
        let used =
            kind == .size
            ? [XML("used_space", size ?? 0), XML("avail_space", text(limit?.available))]
            : [
                XML("file_count", files ?? 0), XML("dir_count", directories ?? 0),
                XML("available", text(limit?.available)),
            ]
        let start = [
            XML("path", path), XML("hard_limit", text(limit?.limit)),
            XML("soft_limit_percent", limit.map { "\($0.softPercent)%" } ?? "N/A"),
            XML("soft_limit_value", text(limit?.soft)),
        ]
        let end = [
            XML("sl_exceeded", answer(limit?.isSoftExceeded)),
            XML("hl_exceeded", answer(limit?.isExceeded)),
        ]
        return XML("limit", start + used + end)
    }
}
