package import Feature
import FeatureModel
import GD2Error
package import GlusterModel

/// Whether a volume could have snapshots that is still to be made: later, its bricks would have to
/// move for them.
package enum PossibleCopies {
    package static func describe(_ volume: Volume, _ core: any VolumeCore) async -> [String] {
        guard volume.topology.thinArbiter == nil else { return [] }
        let peers = Dictionary(grouping: volume.topology.bricks, by: \.peer)
        var problems: [String] = []
        var isComplete = true
        // Each node gets only its own bricks: all of a large volume would be much to send to all.
        await withTaskGroup(of: (PeerID, Result<[Int: CopyOffer], GD2Error>?).self) { group in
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
        // Who does not answer now is asked again when a snapshot is taken.
        guard isComplete else { return [] }
        guard let first = problems.min() else { return ["it could have snapshots"] }
        let others = problems.count == 1 ? "" : " (and \(problems.count - 1) more)"
        return ["it could have no snapshots: \(first)\(others); see docs/operators/snapshots.md"]
    }
}
