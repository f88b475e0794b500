import ArgumentParser
import CLIClient
import RESTAPI

struct Ping: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ping",
        abstract: "Check that gd2-rest responds. Prints nothing on success.",
        discussion: "Example: glustercli ping --timeout 5")
    @OptionGroup var common: CommonOptions
    @Flag(help: "Also check that the node has connected to etcd and can accept client mounts.")
    var ready = false

    func run() async throws {
        try await running { try await common.client.send(ready ? API.ready() : API.ping()) }
    }
}
