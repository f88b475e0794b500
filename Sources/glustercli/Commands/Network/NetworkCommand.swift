import ArgumentParser

struct NetworkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "network", abstract: "Give servers and clients networks of their own.",
        discussion: """
            Example:
              glustercli network create back --subnet 10.0.1.0/24     # between servers
              glustercli network create office --subnet 192.168.7.0/24
              glustercli network list
            Clients reach the bricks at the addresses of the network that they are in.
            """,
        subcommands: [
            NetworkCreate.self, NetworkList.self, NetworkShow.self, NetworkEdit.self,
            NetworkDelete.self,
        ])
}
