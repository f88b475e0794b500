import ArgumentParser

struct PeerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "peer", abstract: "Manage the nodes of the cluster.",
        discussion: """
            Example:
              glustercli peer pair                  # on the new node, h2
              glustercli peer add h2 --code CODE    # on a node in the cluster
              glustercli peer status
            Alternatively, run glustercli peer token create on an existing node. It prints a \
            command to run on the new node.
            """,
        subcommands: [
            PeerAdd.self, PeerRemove.self, PeerStatus.self, PeerList.self, PeerShow.self,
            PeerEdit.self, MaintenanceCommand.self, PeerReplace.self, TokenCommand.self,
            PeerPair.self,
            PeerJoin.self, PeerDependentsCommand.self,
        ])
}
