import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension VolumeCore {
    /// Returns an offer for every brick, by index.
    func allSnapshotSupport(of volume: Volume, or refusal: String) async throws(GD2Error) -> [Int:
        SnapshotSupport]
    {
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await query(SnapshotCalls.offers, volume.id, on: peers)
        try requireAll(answers, or: refusal)
        var offers: [Int: SnapshotSupport] = [:]
        for brick in volume.topology.bricks {
            guard let offer = try answers[brick.peer]?.get()[brick.index] else {
                throw GD2Error(
                    .unavailable,
                    "\(refusal): brick \(place(of: brick)) is not set up yet; try again")
            }
            offers[brick.index] = offer
        }
        return offers
    }

    /// As ``allSnapshotSupport(of:or:)``, but throws if a brick cannot have a snapshot now.
    func copyOffers(of volume: Volume, or refusal: String) async throws(GD2Error) -> [Int:
        SnapshotSupport]
    {
        let offers = try await allSnapshotSupport(of: volume, or: refusal)
        let problems = volume.topology.bricks.compactMap { brick in
            offers[brick.index]?.problem.map { "\(peerName(brick.peer)): \($0)" }
        }
        guard problems.isEmpty else {
            throw GD2Error(
                .invalid,
                "\(refusal): \(problems.sorted().joined(separator: "; ")); see "
                    + "docs/operators/snapshots.md"
            )
        }
        return offers
    }
}

extension [Int: SnapshotSupport] {
    /// Nil when all bricks are on btrfs.
    var disks: [Int: BrickDisk]? {
        let disks = compactMapValues(\.disk)
        return disks.isEmpty ? nil : disks
    }
}
