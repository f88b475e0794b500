import Feature
import GlusterModel

/// A set cannot finish healing while a brick is down, so that brick may be replaced even if
/// another replica is outdated. The new and outdated replicas must not form a write quorum.
enum OutdatedReplicas {
    /// Returns `changed` with the quorum raised in each set where new and outdated replicas would
    /// form a write quorum. `new` holds the indices of the bricks that start empty, and `volume` is
    /// the state before the change.
    static func raisingQuorum(
        of changed: Volume, new: Set<Int>, from volume: Volume, _ core: any VolumeCore
    ) async -> Volume {
        guard case .replicate = volume.topology.layout, volume.head.state != .created else {
            return changed
        }
        let kept = changed.topology.subvolumes
            .filter { $0.contains { new.contains($0.index) } }
            .map { $0.filter { !new.contains($0.index) } }.filter { $0.count > 1 }
        guard !kept.isEmpty else { return changed }
        var survey = CopySurvey(of: kept, in: volume)
        // It takes a second round to show that a replica with a fill mark has already healed.
        await survey.run(core) { survey in
            kept.allSatisfy { survey.copies(of: $0).healable.isEmpty }
        }
        // If a kept replica is down too, a raised quorum would take the set offline.
        let outdated = kept.flatMap { survey.copies(of: $0).healable.map(\.brick) }
        guard !outdated.isEmpty else { return changed }
        var changed = changed
        changed.setUnhealed(adding: new.union(outdated))
        return changed
    }
}
