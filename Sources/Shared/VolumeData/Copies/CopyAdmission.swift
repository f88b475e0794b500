import Copies
import Feature
import GD2Error
import GlusterModel
import SelfHealAPI

/// Refuses to let a brick go unless the rest of its set has all files (docs/decisions/copies.md).
struct CopyAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .brickRemoval(let removal) = change, removal.kind != .wholeSets else {
            return []
        }
        if removal.kind == .stop { try await Self.requireHealed(removal, core) }
        var survey = CopySurvey(of: removal.sets, in: removal.volume)
        await survey.run(core) { survey in
            removal.sets.allSatisfy { Self.verdict(on: $0, removal, survey) == .safe }
        }
        var losses: [String] = []
        for set in removal.sets {
            let risk = CopyRisk(
                Self.verdict(on: set, removal, survey), set: set, removal: removal,
                reports: survey.reports, core: core)
            guard let risk else { continue }
            guard risk.isAccepted else { throw risk.refusal }
            losses.append(risk.loss)
        }
        return losses
    }

    private static func verdict(on set: [Brick], _ removal: BrickRemoval, _ survey: CopySurvey)
        -> CopySet.Verdict
    {
        let leaving = Set(set.filter(removal.bricks.contains).map(\.index))
        if removal.kind == .resetCommit,
            leaving.allSatisfy({ survey.reports[$0].map(\.hasFiles) == true })
        {
            // The brick only starts again.
            return .safe
        }
        // These bricks passed this check at `reset-brick start`, and have been stopped since.
        let stopped = leaving.intersection(removal.volume.head.resetting ?? [])
        let copies = survey.copies(of: set, outdated: stopped)
        return [.stop, .resetCommit].contains(removal.kind)
            ? copies.verdict(without: leaving) : copies.verdict(discarding: leaving)
    }

    /// A planned stop can wait, so it requires full redundancy and not just one complete copy.
    private static func requireHealed(_ removal: BrickRemoval, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let (volume, bricks) = (removal.volume, removal.sets.joined())
        let infos = zip(volume.topology.bricks, await HealRoutes.info(of: volume, core))
            .filter { bricks.contains($0.0) }.map(\.1)
        if let info = infos.first(where: { $0.pendingEntries == BrickHealInfo.unknown }) {
            throw GD2Error(
                .conflict,
                "cannot examine \(info.name) of volume \(volume.name): \(info.status); check its "
                    + "node and disk")
        }
        if let info = infos.first(where: { $0.pendingEntries > 0 }) {
            throw GD2Error(
                .conflict,
                "\(info.name) has changes that other bricks of volume \(volume.name) lack "
                    + "(entries: \(info.entriesText)): wait until they are healed (glustercli "
                    + "volume heal \(volume.name) info summary)")
        }
        try await WrittenFiles.check(removal, core)
    }
}

extension CopyReport {
    fileprivate var hasFiles: Bool { failure == nil && fill != .unannounced }
}
