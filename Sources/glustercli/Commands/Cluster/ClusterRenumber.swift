import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterRenumber: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "renumber",
        abstract: "Reconnect the nodes after their IP addresses have changed.",
        discussion: """
            Example:
              glustercli cluster renumber
              glustercli cluster renumber h2=10.0.1.2 h3=10.0.1.3
            Run this on one node. It needs no quorum. If most etcd voters have moved, the store \
            restarts from its newest copy, and unfinished jobs stop.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "NODE=ADDRESS for each node whose host name does not resolve to its address.")
    var nodes: [String] = []

    func validate() throws { _ = try addresses() }

    func run() async throws {
        try await running {
            try common.refuseKey(because: "idempotency keys need a store (etcd) with quorum")
            let request = API.renumber(body: RenumberReq(addresses: try addresses()))
            if change.dryRun { return try await common.plan(request) }
            let outcome = try await common.client.send(request).value
            try render(outcome, as: common.output, names: [outcome.message]) {
                outcome.message + "\n"
            }
        }
    }

    private func addresses() throws -> [String: String] {
        var addresses: [String: String] = [:]
        for node in nodes {
            let parts = node.split(separator: "=").map(String.init)
            guard parts.count == 2, addresses.updateValue(parts[1], forKey: parts[0]) == nil else {
                throw ValidationError(
                    "invalid argument \"\(node)\": expected NODE=ADDRESS, once for each node")
            }
        }
        return addresses
    }
}
