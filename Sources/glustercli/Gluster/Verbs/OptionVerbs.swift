import CLIClient
import CLICommands
import RESTAPI

extension GlusterVerb {
    static let optionVerbs = [
        GlusterVerb(
            name: "volume set", usage: "<VOLNAME> <KEY> <VALUE>",
            summary: "set options for volume <VOLNAME>",
            least: 3, title: "volume set", namesVolume: false,
            operation: ("volSet", "Set volume unsuccessful")
        ) { arguments, cluster in
            if arguments[0] != "all" { _ = try await cluster.volume(arguments[0]) }
            let given = try GlusterArguments(arguments, cluster.call, accepting: .hyphens)
            let options = try OptionChange.options(given.arguments.dropFirst(), of: given.name)
            try await OptionChange(setting: options, of: given.name).run(
                given.common, mayAsk: false)
            return Reply(
                text: "volume set: success\n", operation: "volSet", "Set volume successful")
        },
        GlusterVerb(
            name: "volume reset", usage: "<VOLNAME> [option] [force]",
            summary: "reset all the reconfigured options", least: 1, title: "volume reset",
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
            summary: "Get the value of the all options or given option for volume <VOLNAME> or all "
                + "option. gluster volume get all all is to get all global options",
            least: 2, title: "volume get option", namesVolume: false
        ) { arguments, cluster in
            let volume = arguments[0] == "all" ? nil : try await cluster.volume(arguments[0])
            let request = try volume.map { try API.volumeOptionsGet($0.id) }
            let all = try await cluster.get(request ?? API.getClusterOptions())
            let key = arguments[1].lowercased()
            let found = all.filter {
                key == "all" || $0.name == key || $0.name.hasSuffix(".\(key)")
            }
            guard !found.isEmpty else { throw Refusal("Did you mean \(arguments[1])?") }
            let pairs = found.map { option in
                let typed = volume?.typedOptions?[option.name] ?? option.value
                let value = typed.isEmpty ? "(null)" : typed
                return (option.name, option.modified ? value : "\(value) (DEFAULT)")
            }
            let rows = [("Option", "Value"), ("------", "-----")] + pairs
            return Reply(
                text: rows.map { "\($0.0.padded(40)) \($0.1.padded(39))\n" }.joined(),
                xml: [
                    XML(
                        "volGetopts",
                        [XML("count", pairs.count)]
                            + pairs.map {
                                XML("Opt", [XML("Option", $0.0), XML("Value", $0.1)])
                            })
                ])
        },
    ]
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
