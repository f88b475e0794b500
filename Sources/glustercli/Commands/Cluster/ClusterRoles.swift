import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterRoles: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "roles",
        abstract: "Show which node runs each per-volume task, such as rebalance, and why.",
        discussion: """
            Example:
              glustercli cluster roles
              glustercli cluster roles --exclude h3
            A role is a task that one node runs for a volume, such as taking scheduled snapshots. \
            A node that you exclude gets a task only if no other node can run it.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "Move per-volume tasks off the given node.", completion: .peers)
    var exclude: String?
    @Option(help: "Let an excluded node run per-volume tasks again.", completion: .peers)
    var include: String?

    func validate() throws {
        guard exclude == nil || include == nil else {
            throw ValidationError("use --exclude or --include, not both")
        }
    }

    func run() async throws {
        try await running {
            if let peer = exclude ?? include {
                let body = RoleExclusionReq(peer: peer, excluded: exclude != nil)
                guard try await common.apply(API.clusterRolesExclude(body: body), change) != nil
                else { return }
            }
            let info = try await common.client.get(API.clusterRoles())
            let names = info.roles.map { "\($0.role)/\($0.volume)/\($0.subject)" }
            try render(info, as: common.output, names: names) { Self.text(info) }
        }
    }

    private static func text(_ info: RolesInfo) -> String {
        let roles = Table(
            headers: ["ROLE", "VOLUME", "SCOPE", "NODE", "REASON"],
            rows: info.roles.map { [$0.role, $0.volume, $0.subject, $0.node ?? "-", $0.reason] })
        let nodes = Table(
            headers: ["NODE", "ZONE", "ROLES", "EXCLUDED"],
            rows: info.nodes.map {
                [$0.name, $0.zone ?? "-", "\($0.roles)", $0.excluded ? "yes" : "no"]
            })
        return (info.roles.isEmpty ? "" : roles.text + "\n") + nodes.text
    }
}
