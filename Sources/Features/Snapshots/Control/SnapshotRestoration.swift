import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// A validated restore. The volume keeps its current bricks: each one either gets its own copy back
/// or is emptied, so that no brick keeps files that are newer than the snapshot.
struct SnapshotRestoration {
    let volume: Volume
    private(set) var input: SnapshotStep
    private let effects: DryRunInfo
    private let limits: LimitedDirectories
    private let snapshot: Snapshot
    private let name: VolumeName
    private let core: any VolumeCore

    init(_ snapshot: Snapshot, _ name: VolumeName, _ core: any VolumeCore) async throws(GD2Error) {
        (self.snapshot, self.name, self.core) = (snapshot, name, core)
        let volume = try await core.volume("\(snapshot.head.id)")
        self.volume = volume
        effects = try await core.effects(of: .volume(volume, .restore))
        limits = try await LimitedDirectories(of: volume, restoring: snapshot, core)
        var generator = SystemRandomNumberGenerator()
        input = SnapshotStep(snapshot: snapshot.id, restore: VolumeID(using: &generator))
        guard volume.head.state != .started else {
            throw GD2Error(
                .conflict,
                "\(refusal): volume \(volume.name) is started; stop it first "
                    + "(glustercli volume stop \(volume.name))")
        }
        // The disks may have been remounted elsewhere since the snapshot was taken.
        let offers = try await core.allSnapshotSupport(of: volume, or: refusal)
        input.disks = offers.disks
        for (index, old) in snapshot.disks ?? [:] { input.disks?[index]?.copy = old.copy }
        let emptied = try await bricksToEmpty(unusableCopies(offers))
        guard !emptied.isEmpty else { return }
        // Older versions would ignore the new fields of the step, but they reject this query.
        let query = SnapshotCalls.EmptyRequest(volume: volume.id, indices: Set(emptied.keys))
        try core.requireAll(await core.query(SnapshotCalls.canEmpty, query, on: peers), or: refusal)
        input.emptied = emptied
        input.setsRootLayout =
            snapshot.topology.subvolumes.count == 1 && volume.topology.subvolumes.count > 1
    }

    var plan: DryRunInfo {
        var rollback = PendingChange(
            .set, "volume/\(volume.name)",
            "volume \(volume.name) would be rolled back to snapshot \(name), and all later "
                + "changes would be lost")
        rollback.lost = true
        let access =
            "owners, modes and ACLs of files would be rolled back too; the volume's access "
            + "options would stay as they are"
        return DryRunInfo(
            changes: [rollback] + effects.changes + limits.expectedLosses,
            notes: notes + effects.notes + [access])
    }

    private var notes: [String] {
        volume.topology.bricks.compactMap { brick in
            input.emptied?[brick.index].map {
                "the snapshot has no usable copy of brick \(core.name(of: brick)), "
                    + "so the brick would be emptied"
                    + ($0 == .heal ? " and healed from the restored bricks" : "")
            }
        }
    }

    func execute(for call: RouteCall) async throws(GD2Error) {
        var change = FeatureChange(
            operation: SnapshotOperation.restore.rawValue,
            steps: try Step.each(.exchangeBricks, volume, input)
                + Step.each(.dropBricks, volume, input, isAfterCommit: true),
            records: [:])
        change.tasks = try SessionResync.tasks(afterRestoring: volume)
        try await core.execute(change, Snapshot.feature, of: volume, for: call)
        let dropped = await limits.actualLosses()
        await core.reportLosses(in: DryRunInfo(changes: effects.changes + dropped), of: volume)
    }

    private var refusal: String { "cannot restore snapshot \(name)" }
    private var peers: Set<PeerID> { Set(volume.topology.bricks.map(\.peer)) }

    /// Returns the reason why each unusable copy cannot replace its brick, keyed by brick index.
    private func unusableCopies(_ offers: [Int: SnapshotSupport]) async throws(GD2Error) -> [Int:
        String]
    {
        let answers = await core.query(SnapshotCalls.status, .init(snapshot: snapshot), on: peers)
        try core.requireAll(answers, or: refusal)
        let current = Dictionary(volume.topology.bricks.map { ($0.index, $0) }) { $1 }
        var causes: [Int: String] = [:]
        for old in snapshot.topology.bricks {
            let (index, place) = (old.index, core.name(of: old))
            if current[index]?.peer != old.peer || current[index]?.path != old.path {
                causes[index] = "brick \(place) is no longer in the volume"
            } else if try answers[old.peer]?.get()[index]?.isThere != true {
                causes[index] = "the snapshot data of brick \(place) is missing"
            } else if let problem = offers[index]?.problem {
                causes[index] = "on \(core.peerName(old.peer)), \(problem)"
            } else if offers[index]?.disk?.group != snapshot.disks?[index]?.group
                || offers[index]?.disk?.isZFS != snapshot.disks?[index]?.isZFS
            {
                causes[index] = "brick \(place) is no longer on the same disk as its snapshot"
            }
        }
        return causes
    }

    private func bricksToEmpty(_ causes: [Int: String]) throws(GD2Error)
        -> [Int: SnapshotStep.Refill]
    {
        var restored: Set<Int> = []
        for set in snapshot.topology.subvolumes {
            let left = set.filter { causes[$0.index] == nil }
            restored.formUnion(left.map(\.index))
            if snapshot.isComplete(set, with: left) { continue }
            let reasons = set.compactMap { causes[$0.index] }.joined(separator: ", ")
            let rest =
                left.isEmpty
                ? "" : ", and the other bricks in the snapshot may not have all the files"
            throw GD2Error(
                .conflict,
                "\(refusal): \(reasons)\(rest); try cloning the snapshot instead "
                    + "(glustercli snapshot clone NAME \(name))")
        }
        var emptied: [Int: SnapshotStep.Refill] = [:]
        for set in volume.topology.subvolumes {
            let hasSource = set.contains { restored.contains($0.index) }
            for brick in set where !restored.contains(brick.index) {
                emptied[brick.index] = hasSource ? .heal : .rebalance
            }
        }
        return emptied
    }
}
