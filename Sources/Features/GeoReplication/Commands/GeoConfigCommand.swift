import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change an option of a session.",
        discussion: """
            Example:
              glustercli geo-replication set gv0 far1::copy rsync-options --value="--bwlimit=5m"
              glustercli geo-replication set gv0 far1::copy checkpoint now
              glustercli geo-replication set gv0 far1::copy sync-jobs --reset
            The command prints all options that differ from their defaults.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments
    @Argument(help: "The option to change.") var name: String?
    @Argument(help: "The new value.") var text: String?
    @Option(help: "The new value. Use --value if the value begins with a hyphen.")
    var value: String?
    @Flag(help: "Reset the option to its default.") var reset = false

    func validate() throws {
        let actionCount = [text != nil, value != nil, reset].count { $0 }
        guard actionCount == (name == nil ? 0 : 1) else {
            throw ValidationError(
                "to change an option, specify its name, followed by either a value or --reset")
        }
    }

    func run() async throws {
        try await running {
            let (volume, remote) = (session.volume, session.remote)
            var options: [String: String]
            if let name {
                let request = try API.georepConfigSet(volume, remote, body: [name: text ?? value])
                guard let response = try await common.apply(request, change) else { return }
                options = try response.value
            } else {
                let set = try await common.client.get(API.georepConfigGet(volume, remote))
                    .filter(\.modified)
                options = Dictionary(set.map { ($0.name, $0.value) }) { $1 }
            }
            let sorted = options.sorted { $0.key < $1.key }
            try render(options, as: common.output, names: sorted.map(\.key)) {
                sorted.isEmpty
                    ? "all options are at their default values\n"
                    : sorted.map { "\($0.key): \($0.value)\n" }.joined()
            }
        }
    }
}
