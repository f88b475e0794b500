import Feature
import GD2Error
import GlusterModel
import VolumeData

/// When the heal of new bricks has finished, clears their fill mark and restores the quorum of
/// their set. If there are no new bricks, a run costs one local request.
struct FillWatcher: Sendable {
    var reconciler: ControlReconciler {
        .periodic("new-bricks", summary: "Detects when new bricks have finished healing.") {
            try await self.run(on: $0, $1)
        }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        try await clearMarks(on: node, core)
        let raised = try await core.volumes().filter {
            $0.head.unhealed != nil && $0.head.state == .started
        }
        let due = raised.filter { !Self.raisedSets(of: $0, on: node).isEmpty }
        _ = await Array(due.shuffled().prefix(SurveyLimits.fillsAtOnce)).gather {
            volume -> [Bool] in
            await Self.restoreQuorum(of: volume, on: node, core)
            return []
        }
    }

    private static func raisedSets(of volume: Volume, on node: PeerID) -> [[Brick]] {
        volume.topology.subvolumes.map(Array.init).filter { set in
            set.contains { $0.peer == node }
                && set.contains { volume.head.unhealed?.contains($0.index) == true }
        }
    }

    private static func restoreQuorum(of volume: Volume, on node: PeerID, _ core: any VolumeCore)
        async
    {
        let sets = raisedSets(of: volume, on: node)
        var survey = CopySurvey(of: sets, in: volume)
        await survey.run(core) { _ in true }
        let healed = Set(sets.flatMap { survey.copies(of: $0).healed })
            .intersection(volume.head.unhealed ?? [])
        guard !healed.isEmpty else { return }
        // After a failure the quorum stays raised, and the next run tries again.
        try? await core.markHealed(healed, of: volume)
    }

    private func clearMarks(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        // The doctor reports a gd2-brickd that is down, and an older one sets no marks.
        let answer = await core.query(CopyCalls.unfilled, true, on: [node])[node]
        guard case .success(let paths) = answer, !paths.isEmpty else { return }
        let volumes = try await core.volumes().filter { $0.head.state == .started }
        // A survey can take seconds.
        let due = volumes.filter { $0.bricks(of: node).contains { paths.contains($0.path) } }
            .shuffled().prefix(SurveyLimits.fillsAtOnce)
        _ = await Array(due).gather { volume -> [Bool] in
            let bricks = volume.bricks(of: node).filter { paths.contains($0.path) }
            await Self.clearMarks(of: bricks, in: volume, on: node, core)
            return []
        }
    }

    private static func clearMarks(
        of bricks: [Brick], in volume: Volume, on node: PeerID, _ core: any VolumeCore
    ) async {
        let indices = Set(bricks.map(\.index))
        let sets = volume.topology.subvolumes.filter { $0.contains(where: bricks.contains) }
        var survey = CopySurvey(of: sets.map(Array.init), in: volume)
        await survey.run(core) { $0.newlyFilled.isSuperset(of: indices) }
        let filled = survey.newlyFilled.intersection(indices)
        guard !filled.isEmpty else { return }
        // After a failure the mark stays, and the next run tries again.
        _ = await core.perform(
            CopyCalls.markFilled, .init(volume: volume.id, indices: filled), on: [node])
    }
}
