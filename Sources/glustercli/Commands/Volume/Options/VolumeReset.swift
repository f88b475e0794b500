import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeReset: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Reset options to their defaults.",
        discussion: """
            Example:
              glustercli volume reset gv0 performance.cache-size
              glustercli volume reset gv0
            Without an option, this resets all options that are not protected.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var forced: ForceOption
    @Argument(help: "The volume's name, or all for the cluster's options.", completion: .volumes)
    var name: String
    @Argument(
        help: ArgumentHelp(
            "Options, or all. Add force to reset protected options too.", valueName: "options"),
        completion: .names(at: "/v1/options"))
    var words: [String] = []

    func run() async throws {
        try await running {
            let isLast = words.last == "force"
            let force = isLast || forced.force
            let names = (isLast ? words.dropLast() : words[...]).filter { $0 != "all" }
            let request = VolOptionResetReq(
                options: Array(names), force: force, all: names.isEmpty)
            let path = try VolumeGet.base(name)
            if change.dryRun { return try await common.plan("DELETE", path, request) }
            let answer = try await common.change("DELETE", path, request)
            defer { VolumeSet.note(answer, name) }
            try await VolumeSet.confirm(answer, name, common)
            if name == "all" {
                if common.output == .table { try write("options reset\n") }
                return try await VolumeRestartBricks.offer(common)
            }
            let volume = try APIClient.decode(VolumeInfo.self, answer.body)
            try render(volume, as: common.output, names: [volume.name]) { "options reset\n" }
        }
    }
}
