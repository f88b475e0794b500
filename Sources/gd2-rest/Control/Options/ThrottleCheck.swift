import Feature
import GD2Error
import GlusterModel

/// Rejects more rebalance threads than a node has cores, because the rebalance process would fail
/// to start there (GlusterFS 10.3, dht-shared.c, `dht_configure_throttle`).
struct ThrottleCheck: Sendable {
    private static let key = "cluster.rebal-throttle"

    let nodes: NodeBricks

    /// Skips unreachable nodes, since a value that is too high can be corrected later.
    func requireCores(for options: [String: String], of volume: Volume) async throws {
        guard options[Self.key] != volume.options[Self.key],
            let threads = options[Self.key].flatMap({ Int($0) })
        else { return }
        let answers = await nodes.query(
            VolfileCalls.cores, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        let cores = answers.compactMapValues { try? $0.get() }
        guard let fewest = cores.min(by: { $0.value < $1.value }), threads > fewest.value
        else { return }
        throw GD2Error(
            .invalid,
            "cannot set \(Self.key) to \(threads): the maximum is \(fewest.value), "
                + "the number of CPU cores on \(nodes.name(of: fewest.key))")
    }
}
