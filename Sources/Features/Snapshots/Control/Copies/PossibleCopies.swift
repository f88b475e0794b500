package import Feature
import FeatureModel
import GD2Error
package import GlusterModel

/// Reports whether a volume that is about to be created would support snapshots. Adding support
/// later would mean moving its bricks.
package enum PossibleCopies {
    package static func describe(_ volume: Volume, _ core: any VolumeCore) async -> [String] {
        guard volume.topology.thinArbiter == nil else { return [] }
        let peers = Dictionary(grouping: volume.topology.bricks, by: \.peer)
        var problems: [String] = []
        var isComplete = true
        // Send each node only its own bricks, to keep the requests small for a large volume.
        await withTaskGroup(of: (PeerID, Result<[Int: SnapshotSupport], GD2Error>?).self) { group in
            for (peer, bricks) in peers {
                group.addTask {
                    (peer, await core.query(SnapshotCalls.places, bricks, on: [peer])[peer])
                }
            }
            for await (peer, answer) in group {
                guard let offers = try? answer?.get() else {
                    isComplete = false
                    continue
                }
                let found = offers.sorted { $0.key < $1.key }.compactMap(\.value.problem)
                problems += found.map { "\(core.peerName(peer)): \($0)" }
            }
        }
        // A node that did not respond is checked again when a snapshot is taken.
        guard isComplete else { return [] }
        guard let first = problems.min() else { return ["the volume would support snapshots"] }
        let others = problems.count == 1 ? "" : " (and \(problems.count - 1) more)"
        return [
            "the volume would not support snapshots: \(first)\(others); see "
                + "docs/operators/snapshots.md"
        ]
    }
}
