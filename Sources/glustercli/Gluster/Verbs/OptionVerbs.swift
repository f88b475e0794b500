import CLIClient
import CLICommands
import RESTAPI

extension GlusterVerb {
    static let optionVerbs = [
        GlusterVerb(
            name: "volume set", usage: "<VOLNAME> <KEY> <VALUE>",
            summary: "set options; use \"group\" as <KEY> to apply an option group, or run "
                + "\"volume set help\" to list the options",
            least: 1, title: "volume set", namesVolume: false,
            operation: ("volSet", "Set volume unsuccessful")
        ) { arguments, cluster in
            if arguments == ["help"] || arguments == ["help-xml"] {
                let catalogue = try await cluster.get(API.optionCatalogue())
                try write(GlusterOptions.help(catalogue, asXML: arguments[0] == "help-xml"))
                return nil
            }
            let given = try GlusterArguments(arguments, cluster.call, accepting: .hyphens)
            let options = try GlusterOptions.pairs(given.arguments(from: 1))
            if given.name != "all" {
                _ = try await cluster.volume(given.name)
                try requireSettable(options)
            }
            let change = try OptionChange(setting: options, of: given.name)
            try await change.confirm(options, of: given.name, given.common)
            try await change.run(given.common, mayAsk: false)
            await cluster.enforceServerQuorum(ifSetBy: options, of: given.name)
            return Reply(
                text: "volume set: success\n", operation: "volSet", "Set volume successful")
        },
        GlusterVerb(
            name: "volume reset", usage: "<VOLNAME> [option] [force]",
            summary: "reset one or all options to their defaults", least: 1, title: "volume reset",
            namesVolume: false, operation: ("volReset", nil)
        ) { arguments, cluster in
            if arguments[0] != "all" { _ = try await cluster.volume(arguments[0]) }
            let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
            let options = given.arguments(from: 1)
            try await OptionChange(
                resetting: options.filter { $0 != "force" }, of: given.name,
                force: options.contains("force") || given.isForced
            ).run(given.common, mayAsk: false)
            return Reply(
                text: "volume reset: success: reset volume successful\n", operation: "volReset",
                "reset volume successful")
        },
        GlusterVerb(
            name: "volume get", usage: "<VOLNAME|all> <key|all>",
            summary: "show a volume's options, or the cluster options if <VOLNAME> is \"all\"",
            least: 2, most: 2, title: "volume get option", namesVolume: false,
            operation: ("volGetopts", nil), outputsErrorLine: true, failsUnderXML: true
        ) { arguments, cluster in
            let pairs: [(String, String)]
            do {
                pairs = try await GlusterOptions.values(arguments[1], of: arguments[0], cluster)
            } catch var refusal as Refusal {
                refusal.number = 0
                throw refusal
            }
            // Scripts that skip a fixed number of lines expect glusterd's warning here.
            let isIndirect = arguments[0] != "all" && GlusterOptions.isGlobal(arguments[1])
            let warning =
                isIndirect ? "Warning: this option is cluster-wide; use \"volume get all\"\n" : ""
            let rows = [("Option", "Value"), ("------", "-----")] + pairs
            let lines = rows.map { "\($0.0.padded(40)) \($0.1.padded(39))\n" }
            let elements = pairs.map { XML("Opt", [XML("Option", $0.0), XML("Value", $0.1)]) }
            return Reply(
                text: warning + lines.joined(),
                xml: [XML("volGetopts", [XML("count", pairs.count)] + elements)])
        },
    ]

    /// Rejects, with glusterd's phrases, the options that `gluster` cannot set on a volume.
    static func requireSettable(_ options: [String: String]) throws {
        // glusterd-op-sm.c, `glusterd_op_stage_set_volume`.
        if let key = options.keys.sorted().first(where: GlusterOptions.isGlobal) {
            throw Refusal(
                "Not a valid option for single volume. Use 'gluster volume set all \(key) <VALUE>'."
            )
        }
        // glusterd-op-sm.c, `glusterd_check_bitrot_cmd`. The full names are accepted.
        if let key = ["scrub", "scrub-throttle"].first(where: { options[$0] != nil }) {
            throw Refusal(
                "'gluster volume set <VOLNAME> \(key)' is invalid command. "
                    + "Use 'gluster volume bitrot <VOLNAME>' instead.")
        }
    }
}

extension Reply {
    /// The XML reply that most changes use.
    init(text: String, operation: String, _ output: String) {
        self.init(text: text, xml: [XML("cliOp", operation), XML("output", output)])
    }
}

extension String {
    func padded(_ width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - count))
    }
}
