import ArgumentParser
import CLIClient
import GD2Error
import GlusterModel
import RESTAPI

struct VolumeSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Set options of a volume or, with all, of the cluster.",
        discussion: """
            Example:
              glustercli volume set gv0 performance.cache-size 64MB
              glustercli volume set gv0 network.ping-timeout 20 cluster.lookup-optimize off
              glustercli volume set gv0 group virt
              glustercli volume set all cluster.server-quorum-ratio 51
              glustercli volume set gv0 performance.cache-size 64MB --dry-run
              glustercli volume set help
            Either all options are set or none. Sizes can end in KB, MB, GB, TB or PB, and times \
            in s, m, h, d or w; plain numbers are bytes and seconds. If an option only takes \
            effect when the bricks are restarted, a note says so. "set help" describes the common \
            options as gluster does. glustercli volume get NAME all --describe describes all of \
            them, with their values.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name, all, or help.", completion: .volumes) var name: String
    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp("Pairs of KEY VALUE, or group NAME.", valueName: "key value"),
        completion: .live(completions))
    var words: [String] = []

    func run() async throws {
        try await running {
            // Some tools need "volume set gv0 -- KEY -1" for a negative value.
            let words = words.first == "--" ? words.dropFirst() : words[...]
            // For a volume with this name, KEY VALUE would follow.
            if name == "help", words.isEmpty { return try await help() }
            guard !words.isEmpty, words.count.isMultiple(of: 2) else {
                throw GD2Error(
                    .invalid,
                    "options must be pairs of KEY VALUE, as in glustercli volume set \(name) "
                        + "performance.cache-size 64MB")
            }
            let request = VolOptionReq(options: try Self.options(words))
            let path = try VolumeGet.base(name)
            if change.dryRun { return try await common.plan("POST", path, request) }
            let answer = try await common.change("POST", path, request)
            defer { Self.note(answer, name) }
            try await Self.confirm(answer, name, common)
            if common.output == .json {
                try write(String(decoding: answer.body, as: UTF8.self) + "\n")
            } else if common.output == .table {
                // A shell may have made something else of a `*`.
                let shown = request.options.sorted { $0.key < $1.key }
                    .map { "\($0.key) is now \"\($0.value)\"" }
                try write("\(name): \(shown.joined(separator: ", "))\n")
            } else {
                try render(
                    APIClient.decode(JSONValue.self, answer.body), as: common.output, names: []
                ) { "" }
            }
            if name == "all",
                request.options.keys.contains(where: { $0.hasSuffix("brick-multiplex") })
            {
                try await VolumeRestartBricks.offer(common)
            }
        }
    }

    private func help() async throws {
        // gluster doesn't show advanced options either. The NFS server no longer exists.
        let options = try await common.client.get("/v1/options", as: [VolumeOptionInfo].self)
            .filter { $0.optionLevel == "Basic" && !$0.name.hasPrefix("nfs.") }
        try render(options, as: common.output, names: options.map(\.name)) {
            options.map(\.helpText).joined(separator: "\n")
        }
    }
}

extension VolumeSet {
    /// After an option its values, and otherwise options.
    private static func completions(after words: [String], _ client: APIClient) async throws
        -> [String]
    {
        if words.last == "group" { return try await client.names(at: "/v1/volumes/options-group") }
        let answer = try await client.send("GET", "/v1/options", nil)
        let all = try APIClient.decode([VolumeOptionInfo].self, answer.body)
        guard let option = all.first(where: { $0.name == words.last }) else {
            return all.map(\.name) + ["group"]
        }
        return option.choices ?? [option.defaultValue]
    }

    /// Reads pairs of words. The request can't contain a key twice, so that is an error.
    static func options(_ words: ArraySlice<String>) throws(GD2Error) -> [String: String] {
        var options: [String: String] = [:]
        for index in stride(from: words.startIndex, to: words.endIndex, by: 2) {
            let (key, value) = (words[index], words[index + 1])
            guard options.updateValue(value, forKey: key) == nil else {
                throw GD2Error(
                    .invalid,
                    key == "group"
                        ? "group is given twice; set one group at a time"
                        : "option \(key) is given twice")
            }
        }
        return options
    }

    /// Waits for the volume's processes to apply its options, and throws if one rejects them.
    static func confirm(_ answer: APIClient.Answer, _ name: String, _ common: CommonOptions)
        async throws
    {
        guard name != "all" else { return }
        var problems: [VolfileProblem]
        do {
            problems = try await common.client.get(
                "/v1/volumes/\(RoutePath.escaped(name))/volfile-problems", as: [VolfileProblem].self
            )
        } catch {
            // An older gd2-rest does not have the route.
            guard (error as? GD2Error)?.code != .notFound else { return }
            return writeError("warning: cannot confirm the new options; run glustercli doctor")
        }
        if answer.headers[brickRestartHeader.lowercased()] != nil {
            problems.removeAll { $0.kind == .needsRestart }
        }
        let rejected = problems.first { $0.kind == .rejected }
        for problem in problems where problem != rejected {
            writeError("warning: \(problem.message)")
        }
        guard let rejected else { return }
        throw GD2Error(
            .conflict,
            "the change to volume \(name) is saved, but \(rejected.message); fix the cause and run "
                + "glustercli doctor, or undo the change")
    }

    /// Prints a note about options that the bricks don't use yet.
    static func note(_ answer: APIClient.Answer, _ name: String) {
        guard let keys = answer.headers[brickRestartHeader.lowercased()] else { return }
        writeError(
            "note: \(keys) takes effect when the bricks are restarted: "
                + "glustercli volume stop \(name), then start (with multiplexing, see glustercli "
                + "cluster restarts)"
        )
    }
}
