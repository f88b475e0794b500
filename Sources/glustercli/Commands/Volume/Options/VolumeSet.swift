import ArgumentParser
import CLIClient
import GlusterModel
import RESTAPI

struct VolumeSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Set options on a volume, or on the cluster if the name is \"all\".",
        discussion: """
            Example:
              glustercli volume set gv0 performance.cache-size 64MB
              glustercli volume set gv0 network.ping-timeout 20 cluster.lookup-optimize off
              glustercli volume set gv0 group virt
              glustercli volume set all cluster.server-quorum-ratio 51
              glustercli volume set gv0 performance.cache-size 64MB --dry-run
              glustercli volume set help
            The options are set atomically. Sizes take units like M, MB or MiB. Times end in \
            s, m, h, d or w; plain numbers are bytes or seconds. The command prints a note if an \
            option needs a brick restart. "set help" describes the common options, as in gluster. \
            For descriptions of all options and their values, run \
            glustercli volume get NAME all --describe.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(
        help: "The volume's name, \"all\" for the cluster, or \"help\" to list common options.",
        completion: .volumes)
    var name: String
    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp("Pairs of KEY VALUE, or group NAME.", valueName: "key value"),
        completion: .live(completions))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            // Some tools need "volume set gv0 -- KEY -1" for a negative value.
            let arguments = arguments.first == "--" ? arguments.dropFirst() : arguments[...]
            // A volume can be named "help", but then KEY VALUE would follow.
            if name == "help", arguments.isEmpty { return try await help() }
            let options = try OptionChange.options(arguments, of: name)
            let operation = try OptionChange(setting: options, of: name)
            if change.dryRun { return try await common.plan(operation.request) }
            try await operation.confirm(options, of: name, common)
            try await operation.run(common, mayAsk: true) { body in try report(options, body) }
        }
    }

    private func report(_ options: [String: String], _ body: [UInt8]) throws {
        if common.output == .json {
            try write(String(decoding: body, as: UTF8.self) + "\n")
        } else if common.output == .table {
            // Echo the values, because the shell may have expanded a `*`.
            let shown = options.sorted { $0.key < $1.key }
                .map { "\($0.key) is now \"\($0.value)\"" }
            try write("\(name): \(shown.joined(separator: ", "))\n")
        } else {
            try render(APIClient.decode(JSONValue.self, body), as: common.output, names: []) { "" }
        }
    }

    private func help() async throws {
        // gluster doesn't show advanced options either. The NFS server no longer exists.
        let options = try await common.client.get(API.optionCatalogue())
            .filter { $0.optionLevel == "Basic" && !$0.name.hasPrefix("nfs.") }
        try render(options, as: common.output, names: options.map(\.name)) {
            options.map(\.helpText).joined(separator: "\n")
        }
    }
}

extension VolumeSet {
    /// Completes values after an option name, and option names otherwise.
    private static func completions(after arguments: [String], _ client: APIClient) async throws
        -> [String]
    {
        if arguments.last == "group" { return try await client.names(in: API.optionGroupList()) }
        let all = try await client.send(API.optionCatalogue()).value
        guard let option = all.first(where: { $0.name == arguments.last }) else {
            return all.map(\.name) + ["group"]
        }
        return option.choices ?? [option.defaultValue]
    }
}
