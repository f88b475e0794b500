import Feature
import GD2Error
import GlusterModel
import Transaction

/// What can be done with a snapshot.
struct SnapshotChange {
    let snapshot: Snapshot
    let name: VolumeName
    let core: any VolumeCore

    init(_ snapshot: Snapshot, _ name: VolumeName, _ core: any VolumeCore) {
        self.snapshot = snapshot
        self.name = name
        self.core = core
    }

    /// Nodes that are down remove their copies when they are back.
    func delete(for call: RouteCall) async throws(GD2Error) {
        try await deactivate(for: call)
        let volume = try await core.volume("\(snapshot.head.id)")
        let peers = try await core.allPeers()
        var taken = volume
        taken.topology = snapshot.topology
        let steps = try Step.each(
            .removeCopies, taken, SnapshotStep(snapshot: snapshot.id, disks: snapshot.disks),
            isAfterCommit: true)
        let change = FeatureChange(
            operation: "delete-snapshot", steps: steps.filter { peers.contains($0.peer) },
            records: ["\(name)": nil], released: ["\(name)"])
        try await core.carryOut(change, Snapshot.feature, of: volume, for: call)
    }

    /// Returns the volume, which has its old files.
    func restore(for call: RouteCall) async throws(GD2Error) -> Volume {
        let (volume, disks) = try await restorable()
        var generator = SystemRandomNumberGenerator()
        let input = SnapshotStep(
            snapshot: snapshot.id, restore: VolumeID(using: &generator), disks: disks)
        let change = FeatureChange(
            operation: "restore-snapshot",
            steps: try Step.each(.exchangeBricks, volume, input)
                + Step.each(.dropBricks, volume, input, isAfterCommit: true),
            records: [:])
        try await core.carryOut(change, Snapshot.feature, of: volume, for: call)
        return volume
    }

    /// The volume that the snapshot can be put in the place of, and its disks, which may be mounted
    /// elsewhere than when the snapshot was taken.
    func restorable() async throws(GD2Error) -> (volume: Volume, disks: [Int: ThinDisk]?) {
        let refusal = "snapshot \(name) cannot be restored"
        let clone = "clone it instead (glustercli snapshot clone NAME \(name))"
        let volume = try await core.volume("\(snapshot.head.id)")
        guard volume.head.state != .started else {
            throw GD2Error(
                .conflict,
                "\(refusal): volume \(volume.name) is started: stop it first "
                    + "(glustercli volume stop \(volume.name))")
        }
        guard volume.topology.withoutSpaces == snapshot.topology.withoutSpaces else {
            throw GD2Error(
                .conflict, "\(refusal): volume \(volume.name) has had other bricks since; \(clone)")
        }
        // What was counted since, or before, is void.
        let isCounted = volume.options["features.quota"] == "on"
        guard !isCounted || volume.quotaVersion == snapshot.volume.quotaVersion else {
            throw GD2Error(
                .conflict,
                "\(refusal): quota of volume \(volume.name) was enabled since: start the "
                    + "volume, disable quota (glustercli volume quota \(volume.name) disable), "
                    + "and stop it again")
        }
        var disks = try await core.offers(of: volume, or: refusal).disks
        let missing = try await snapshot.missingCopies(
            on: Set(volume.topology.bricks.map(\.peer)), or: refusal, core)
        if let brick = volume.topology.bricks.first(where: { missing.contains($0.index) }) {
            throw GD2Error(
                .conflict,
                "\(refusal): the copy of \(core.place(of: brick)) is unavailable; \(clone)")
        }
        for (index, old) in snapshot.disks ?? [:] { disks?[index]?.copy = old.copy }
        return (volume, disks)
    }
}

extension Step {
    /// One for each node with bricks of the volume.
    static func each(
        _ name: StepName, _ volume: Volume, _ input: SnapshotStep, stage: Int = 0,
        isAfterCommit: Bool = false
    ) throws(GD2Error) -> [Step] {
        let json: JSONValue
        do { json = try JSONValue(encoding: input) } catch {
            throw GD2Error(.internal, "a step cannot be written: \(error)")
        }
        return Set(volume.topology.bricks.map(\.peer)).sorted().map { peer in
            Step(
                name: name, peer: peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: volume.bricks(of: peer),
                    flags: BrickFlags()),
                stage: stage, isAfterCommit: isAfterCommit, input: json)
        }
    }
}
