import ArgumentParser

struct NetworkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "network", abstract: "Manage the networks used for node and client traffic.",
        discussion: """
            Example:
              glustercli network create back --subnet 10.0.1.0/24     # between nodes
              glustercli network create office --subnet 192.168.7.0/24
              glustercli network list
            Each client connects to the bricks through the addresses on its own network.
            """,
        subcommands: [
            NetworkCreate.self, NetworkList.self, NetworkShow.self, NetworkEdit.self,
            NetworkDelete.self,
        ])
}
