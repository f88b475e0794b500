import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// The operations on an existing snapshot.
struct SnapshotChange {
    let snapshot: Snapshot
    let name: VolumeName
    let core: any VolumeCore

    init(_ snapshot: Snapshot, _ name: VolumeName, _ core: any VolumeCore) {
        self.snapshot = snapshot
        self.name = name
        self.core = core
    }

    /// Nodes that are down remove their copies when they come back online.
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
            operation: SnapshotOperation.delete.rawValue,
            steps: steps.filter { peers.contains($0.peer) },
            records: ["\(name)": nil], released: ["\(name)"])
        try await core.execute(change, Snapshot.feature, of: volume, for: call)
    }
}

extension Step {
    /// Returns one step for each node that has bricks of the volume.
    static func each(
        _ name: StepName, _ volume: Volume, _ input: SnapshotStep, stage: Int = 0,
        isAfterCommit: Bool = false
    ) throws(GD2Error) -> [Step] {
        let json: JSONValue
        do { json = try JSONValue(encoding: input) } catch {
            throw GD2Error(.internal, "cannot encode a job step: \(error)")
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
