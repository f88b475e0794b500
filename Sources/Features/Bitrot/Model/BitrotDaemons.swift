package import Feature
package import Formats
package import GlusterModel
package import Volgen

/// The two bitrot daemons, which run per volume on each node that has one of its bricks. The signer
/// stores a checksum with each file that is no longer being written, and the scrubber verifies it.
package struct BitrotDaemon: ManagedDaemon {
    package let kind: String
    package let title: String
    package var logName: String { kind }
    package let scope = DaemonScope.volume
    private let isScrubber: Bool

    package static let signer = BitrotDaemon(
        kind: "bitd", title: "bitrot daemon", isScrubber: false)
    package static let scrubber = BitrotDaemon(
        kind: "scrub", title: "scrubber", isScrubber: true)

    package func arguments(on peer: PeerID) -> [String] { ["--global-timer-wheel"] }

    /// `SigningReconciler` attributes threads to a brick by their process.
    package var needsOwnBrickProcesses: Bool { true }

    package func isWanted(by volume: Volume, on peer: PeerID) -> Bool {
        BitrotOption.isOn(volume)
    }

    package func volfile(
        _ graphs: [GraphBuilder], on peer: PeerID
    ) throws(VolgenError) -> Volfile {
        var graphs = graphs.filter { !$0.volume.bricks(of: peer).isEmpty }
        let bricksCount = graphs.reduce(0) { $0 + $1.volume.bricks(of: peer).count }
        for index in graphs.indices { try add(to: &graphs[index], peer, bricksCount) }
        var top = Xlator(
            kind, "debug/io-stats", subvolumes: graphs.compactMap(\.xlators.last?.name))
        graphs.first?.applyLogging("client", to: &top)
        return GraphBuilder.joined(graphs, under: top)
    }

    /// `bricksCount` is the total across all volumes.
    private func add(
        to graph: inout GraphBuilder, _ peer: PeerID, _ bricksCount: Int
    ) throws(VolgenError) {
        let connection = Connection(hasCredentials: true, sendsGroups: false, hasMap: false)
        for brick in graph.volume.bricks(of: peer) {
            graph.add(try graph.protocolClient(to: brick, connection))
        }
        var bitrot = Xlator(
            "\(graph.name)-bit-rot-0", "features/bit-rot", subvolumes: graph.xlators.map(\.name))
        if isScrubber {
            bitrot["scrubber"] = "true"
            bitrot["scrub-throttle"] = graph.value(BitrotOption.throttle)
            bitrot["scrub-freq"] = graph.value(BitrotOption.frequency)
            if graph.set(BitrotOption.scrub) == BitrotOption.paused {
                bitrot["scrub-state"] = BitrotOption.paused
            }
        } else {
            bitrot["brick-count"] = String(bricksCount)
            bitrot["expiry-time"] = graph.value(BitrotOption.expiryTime)
            bitrot["signer-threads"] = graph.value("features.signer-threads")
        }
        graph.add(bitrot)
    }
}
