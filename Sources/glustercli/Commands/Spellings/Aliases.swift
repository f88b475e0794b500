import ArgumentParser

/// Spellings that work but appear in no help, completion or manual page. Scripts rely on them, so
/// never remove one. ArgumentParser's own aliases cannot be hidden.
enum Aliases {
    /// Maps the aliases below a command to the subcommands that they select.
    static func commands(below path: [String]) -> [String: String] {
        switch path.joined(separator: " ") {
        case "": ["node": "peer", "event": "events"]
        case "volume": ["info": "show", "bricks": "status", "edit-metadata": "set-metadata"]
        case "peer":
            [
                "probe": "add", "detach": "remove", "edit": "set", "create": "add",
                "delete": "remove", "info": "show",
            ]
        case "device":
            [
                "info": "list", "drain": "evacuate", "edit": "set", "create": "add",
                "delete": "remove",
            ]
        case "network": ["edit": "set"]
        case "cluster": ["authority": "ca", "show": "status"]
        case "cluster ca": ["exchange": "rotate"]
        case "cluster snapshot": ["save": "create"]
        case "snapshot": ["info": "show"]
        case "backup": ["unschedule": "schedule delete"]
        case "backup target": ["add": "create", "remove": "delete"]
        case "events":
            [
                "webhook-add": "webhook create", "webhook-test": "webhook test",
                "webhook-list": "webhook list", "webhooks": "webhook list",
                "webhook-delete": "webhook delete", "webhook-del": "webhook delete",
            ]
        case "geo-replication": ["config": "set", "res": "resume"]
        case "trace": ["update": "set", "show": "status"]
        case "plugin": ["remove": "delete"]
        case "import": ["back": "rollback"]
        case "trash": ["keep": "retention"]
        case "quota": ["create": "set", "show": "list"]
        case "task": ["show": "list"]
        case "repair", "rollout", "events email": ["show": "status"]
        case "snapshot schedule", "backup schedule", "device limit": ["create": "set"]
        case "certificate", "peer token", "user token": ["delete": "revoke"]
        default: [:]
        }
    }

    /// Replaces the former flag names in a command's arguments.
    static func renamingFlags(_ arguments: ArraySlice<String>, of path: [String]) -> [String] {
        let names = flags(of: path)
        var renamed = Array(arguments)
        for (index, argument) in arguments.prefix(while: { $0 != "--" }).enumerated() {
            let name = String(argument.prefix(while: { $0 != "=" }))
            if let new = names[name] { renamed[index] = "\(new)\(argument.dropFirst(name.count))" }
        }
        return renamed
    }

    /// Whether `arguments` follow `backup schedule` without the verb `set`. Only parsing shows
    /// whether a first argument such as `set` or `list` is the verb or the name of a volume.
    static func omitsSet(_ arguments: ArraySlice<String>, after path: [String]) -> Bool {
        guard path == ["backup", "schedule"], let first = arguments.first,
            arguments.contains(where: { $0 == "--every" || $0.hasPrefix("--every=") })
        else { return false }
        guard first == "set" || first == "create" else { return true }
        return DirectParser.command(path + ["set"] + Array(arguments)) != nil
    }

    private static func flags(of path: [String]) -> [String: String] {
        switch path.joined(separator: " ") {
        case "volume create":
            [
                "--limit-peers": "--nodes", "--limit-zones": "--zones",
                "--exclude-peers": "--exclude-nodes",
            ]
        case "backup target create", "backup target set": ["--ca-cert": "--server-ca"]
        case "events email enable": ["--smtp-ca": "--server-ca"]
        case "certificate create": ["--folder": "--directory"]
        case "user token create": ["--note": "--description"]
        default: [:]
        }
    }
}
