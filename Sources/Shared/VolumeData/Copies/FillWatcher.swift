import Feature
import GD2Error
import GlusterModel

/// Clears the ``FillMark`` of this node's new bricks when their heal has finished. While there are
/// none, a run costs one local request.
struct FillWatcher: Routine {
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        // The doctor reports a gd2-brickd that is down, and an older one sets no marks.
        let answer = await core.ask(CopyQuestion.unfilled, true, of: [node])[node]
        guard case .success(let paths) = answer, !paths.isEmpty else { return }
        let volumes = try await core.volumes().filter { $0.head.state == .started }
        // Other routines wait for this one, and a survey can take seconds.
        let due = volumes.filter { $0.bricks(of: node).contains { paths.contains($0.path) } }
            .shuffled().prefix(Limits.fillsAtOnce)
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
        _ = await core.ask(
            CopyQuestion.markFilled, .init(volume: volume.id, indices: filled), of: [node])
    }
}
