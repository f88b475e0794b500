import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

/// Updates the store with a volume definition that the nodes have saved.
extension VolumeChanges {
    /// If `asked` is nil, only validates the change.
    func attach(
        _ wanted: Volume, on present: Set<PeerID>, fence: [String]?, _ asked: ChangeRequest?
    ) async throws {
        let state = try await fresh()
        var volume = wanted
        volume.head.digest = try TopologyDigest.hex(of: volume.topology)
        try Self.checkOtherVolumes(volume.topology, state, but: volume.id)
        try await refuseLocked(volume.name)
        let steps = Self.steps(
            .attachBricks,
            volume.topology.allBricks.filter {
                present.contains($0.peer) && volume.head.resetting?.contains($0.index) != true
            }, volume)
        guard let old = state.volumes[volume.id] else {
            for name in volume.allNames { try Self.checkFree(name, state) }
            guard let asked else { return }
            return try await admitting(volume, as: volume.name, asked) { asked in
                try await create(volume, steps, asked, state)
            }
        }
        let fencing = try await fencing(
            ofOutdated: old, fence, state, or: "cannot change volume \(volume.name)")
        guard let asked else { return }
        let kept = Set(volume.topology.allBricks.map(\.id))
        let left = old.topology.bricks.filter {
            $0.space != nil && !kept.contains($0.id) && state.peers[$0.peer] != nil
        }
        let change = TopologyChange(
            volume: old, changed: volume, operation: .attachVolume,
            steps: steps + Self.steps(.removeBricks, left, volume), fencing: fencing, state: state,
            outcome: "volume \(volume.name) is attached")
        _ = try await make(change, asked)
    }

    /// Returns one step for each node that hosts any of `bricks`.
    static func steps(
        _ name: StepName, _ bricks: [Brick], _ volume: Volume, _ flags: BrickFlags = BrickFlags(),
        _ input: JSONValue? = nil
    ) -> [Step] {
        Dictionary(grouping: bricks, by: \.peer).sorted { $0.key < $1.key }.map { peer, own in
            Step(
                name: name, peer: peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: own, flags: flags), input: input)
        }
    }

    /// Changing an outdated topology would permanently hide the newer one.
    static func checkNotOutdated(_ volume: Volume, _ state: ClusterState, or refusal: String) throws
    {
        let reports = state.reports[volume.id]?.values
        guard reports?.contains(where: { $0.outdatedGeneration == volume.head.generation }) == true
        else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): its bricks are newer than the restored store; run glustercli volume "
                + "attach \(volume.name) first")
    }
}
