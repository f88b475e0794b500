import ArgumentParser

struct ClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Manage the cluster and its store (the configuration database).",
        discussion: """
            Example:
              glustercli cluster status
              glustercli cluster snapshot create
            """,
        subcommands: [
            ClusterStatus.self, ClusterMembers.self, ClusterVersion.self, ClusterOpVersion.self,
            ClusterRestarts.self, ClusterRoles.self, CACommand.self, ClusterHTTPSCA.self,
            SnapshotCommand.self, ClusterRecover.self, ClusterRenumber.self, ClusterDump.self,
        ])
}
