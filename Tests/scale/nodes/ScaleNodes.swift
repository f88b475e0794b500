import ArgumentParser
import EventLoops
import FoundationEssentials
import GlusterModel
import NIOCore
import NIOPosix

/// Simulates many nodes in one process, without bricks or store members. Each node has its own
/// address, certificate and connections, and makes the same calls as gd2-store would. It keeps only
/// the revision of the changes that it receives.
@main struct ScaleNodes: AsyncParsableCommand {
    @Option(help: "Where the nodes keep their certificates and revisions.") var directory: String
    @Option(help: "The first two octets of their addresses.") var network: String
    @Option var count: Int
    @Option(help: "The cluster's nodes, which sets the pace.") var peers: Int
    @Option(help: "The address of a voter; the first has open-join.") var voter: [String]
    @Option(help: "The cluster's node-ca.pem.") var authority: String
    @Option(help: "The version that the nodes report.") var build = suiteVersion
    @Option(help: "Further reads after a lost connection, as by a node's other programs.")
    var reads = 0

    func run() async throws {
        NIOSingletons.groupLoopCountSuggestion = 1
        let arrivals = Arrivals(nodes: count)
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { try await arrivals.report() }
            for number in 0..<count {
                let record = try await NodeRecord.joined(
                    at: "\(network).\(number / 250).\(number % 250 + 1)", self)
                let node = try SimulatedNode(number, record, self, arrivals)
                group.addTask { try await onEventLoop { try await node.run() } }
            }
        }
    }
}
