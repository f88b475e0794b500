import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

extension GlusterVerb {
    static let quota = GlusterVerb(
        name: "volume quota",
        usage: "<VOLNAME> {enable|disable|list [<path> ...]|list-objects [<path> ...] "
            + "|remove <path>|remove-objects <path> |default-soft-limit <percent> "
            + "|limit-usage <path> <size> [<percent>] |limit-objects <path> <number> [<percent>] "
            + "|alert-time <time>|soft-timeout <time>|hard-timeout <time>}",
        summary: "Enable/disable and configure quota for <VOLNAME>", least: 2
    ) { arguments, cluster in
        do {
            let volume = try await cluster.volume(arguments[0])
            let isList = ["list", "list-objects"].contains(arguments[1])
            guard isList, cluster.call.isXML else {
                let given = try GlusterArguments(
                    arguments, cluster.call, required: ["<name>", "<action>"])
                let operation = try QuotaAction(given.arguments[1], given.arguments(from: 2))
                    .operation(
                        on: given.name)
                if isList { return try await given.show(operation) }
                try await given.run(operation)
                return Reply(text: "volume quota : success\n", xml: [XML("volQuota")])
            }
            let kind = arguments[1] == "list" ? LimitKind.size : .objects
            let found = try await kind.usage(
                at: Array(arguments.dropFirst(2)), of: volume.id, cluster.common.client)
            return Reply(text: "", xml: [XML("volQuota", found.map { $0.glusterXML(kind) })])
        } catch let error as GD2Error {
            throw Refusal(error.message, line: "quota command failed : \(error.message)")
        }
    }

    static let inodeQuota = GlusterVerb(
        name: "volume inode-quota", usage: "<VOLNAME> enable",
        summary: "Enable/disable inode-quota for <VOLNAME>", least: 2
    ) { arguments, cluster in
        let volume = try await cluster.volume(arguments[0])
        // Inode quota is enabled and disabled together with quota.
        let isOn = volume.options["features.inode-quota"] == "on"
        let message =
            isOn
            ? "Inode Quota is already enabled"
            : "Quota is disabled. Enabling quota will enable inode quota"
        throw Refusal(message, line: "quota command failed : \(message)")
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
