import CLIClient
import FeatureAPI
import FeatureCommands
import RESTAPI

/// `volume bitrot`. glusterd has no XML for it; with `--xml`, gd2 prints only the result.
enum GlusterBitrot {
    static let verb = GlusterVerb(
        name: "volume bitrot",
        usage: "<VOLNAME> {enable|disable|scrub-throttle {lazy|normal|aggressive} "
            + "|scrub-frequency {hourly|daily|weekly|biweekly|monthly} "
            + "|scrub {pause|resume|status|ondemand} |signing-time <time-in-secs> "
            + "|signer-threads <count>}",
        summary: "Bitrot operations", least: 2, failsUnderXML: true
    ) { arguments, cluster in
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<action>"], most: 3)
        return try await Refusal.prefixing("Bitrot command failed : ") {
            try await run(given, cluster)
        }
    }

    private static func run(_ given: GlusterArguments, _ cluster: GlusterCluster) async throws
        -> Reply?
    {
        let action = try BitrotAction(given.arguments[1], given.arguments(from: 2).first)
        let volume = try await cluster.volume(given.name)
        guard volume.state == .started || action != .enable else {
            throw Refusal("Volume is stopped, start volume before executing bit rot command.")
        }
        if let conflict = conflict(action, on: volume.name, options: volume.options) {
            throw Refusal(conflict)
        }
        guard action != .status else {
            try await showStatus(given, cluster)
            return nil
        }
        try await given.run(action.operation(on: given.name))
        let command = given.arguments(from: 1).map { $0.lowercased() }
        return Reply(text: "volume bitrot: \(outcome(of: command, on: volume.name))\n", xml: [])
    }

    /// Returns why the volume's options do not allow `action` (GlusterFS glusterd-bitrot.c,
    /// `glusterd_op_stage_bitrot`).
    static func conflict(_ action: BitrotAction, on name: String, options: [String: String])
        -> String?
    {
        let isEnabled = options["features.bitrot"] == "on"
        if action == .enable { return isEnabled ? "Bitrot is already enabled" : nil }
        // Settings such as the throttle can be changed in advance.
        if case .option(let key, _, _) = action, key != "features.scrub" { return nil }
        guard isEnabled else { return "Bitrot is not enabled on volume \(name)" }
        guard case .option(let key, let value, _) = action, key == "features.scrub",
            options[key] == value
        else { return nil }
        return "Scrub is already \(value == "pause" ? "paused" : "resumed") for volume \(name)"
    }

    private static func outcome(of command: [String], on name: String) -> String {
        let value = command.last ?? ""
        return switch command[0] {
        case "enable", "disable": "success bitrot \(value)d for volume \(name)"
        case "scrub" where value == "ondemand": "scrubber started ondemand for volume \(name)"
        case "scrub": "scrubber \(value)d for volume \(name)"
        case "scrub-throttle", "scrub-frequency":
            "\(command[0]) is set to \(value) successfully for volume \(name)"
        default: "success"
        }
    }

    private static func showStatus(_ given: GlusterArguments, _ cluster: GlusterCluster)
        async throws
    {
        guard !cluster.call.isXML else {
            throw Refusal("scrub status is not available as XML; use glustercli -o json")
        }
        var status = try await cluster.get(API.bitrotScrubStatus(given.name))
        let hosts = try await cluster.hosts()
        let named = status.nodes.map { node in
            var node = node
            node.name = hosts[node.node] ?? node.name
            return node
        }
        status.nodes =
            named.filter { $0.name == "localhost" } + named.filter { $0.name != "localhost" }
        try write(status.text)
    }
}
