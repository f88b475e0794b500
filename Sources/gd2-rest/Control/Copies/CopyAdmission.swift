import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// Blocks the removal of a brick unless the rest of its set has all files
/// (docs/internals/replicas.md).
struct CopyAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        if case .moreCopies(let volume) = change { try await Self.requireNoHeal(in: volume, core) }
        guard case .brickRemoval(let removal) = change, removal.kind != .wholeSets else {
            return []
        }
        if removal.kind == .stop { try await Self.requireHealed(removal, core) }
        var survey = CopySurvey(of: removal.sets, in: removal.volume)
        let records = try await RevertedBrick.table.all(core)
        for brick in removal.sets.joined() where !removal.bricks.contains(brick) {
            if records[RevertedBrick.key(of: brick)]?.isOutdated == true {
                survey.reverted.insert(brick.index)
            }
        }
        await survey.run(core) { survey in
            removal.sets.allSatisfy { Self.verdict(on: $0, removal, survey) == .safe }
        }
        var losses: [String] = []
        for set in removal.sets {
            // A crawl causes brief differences, so it comes first as the lasting cause.
            let risks = [
                CopyRisk(fullHealOf: set, removal: removal, reports: survey.reports, core: core),
                CopyRisk(
                    Self.verdict(on: set, removal, survey), set: set, removal: removal,
                    reports: survey.reports, core: core),
            ]
            for case let risk? in risks {
                guard risk.isAccepted else { throw risk.refusal }
                losses.append(risk.loss)
            }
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
            // The brick is only being restarted.
            return .safe
        }
        // These bricks passed this check at `reset-brick start`, and have been stopped since.
        let stopped = leaving.intersection(removal.volume.head.resetting ?? [])
        let copies = survey.copies(of: set, outdated: stopped)
        return [.stop, .resetCommit].contains(removal.kind)
            ? copies.verdict(without: leaving) : copies.verdict(discarding: leaving)
    }

    /// A new replica and an outdated one would be a write quorum without a complete copy.
    private static func requireNoHeal(in volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard volume.head.state == .started, volume.topology.layout.isHealed else { return }
        let sets = volume.topology.subvolumes.map(Array.init)
        var survey = CopySurvey(of: sets, in: volume)
        await survey.run(core) { survey in
            sets.allSatisfy { survey.copies(of: $0).healable.isEmpty }
        }
        guard let defect = sets.flatMap({ survey.copies(of: $0).healable }).first else { return }
        let names = Dictionary(
            uniqueKeysWithValues: volume.topology.bricks.map { ($0.index, core.name(of: $0)) })
        throw GD2Error(
            .conflict,
            "cannot add replicas to volume \(volume.name): "
                + CopyRisk.text(of: defect, names, survey.reports)
                + "; wait for the heal to finish (glustercli wait volume \(volume.name) --for "
                + "healed)",
            fields: SelfHealDaemon.isOn(volume) ? ["waiting-for": "heal"] : [:])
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
                "cannot examine brick \(info.shownName) of volume \(volume.name): \(info.status); "
                    + "check the brick's node and disk")
        }
        if let info = infos.first(where: { $0.pendingEntries > 0 }) {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) has \(info.entriesText) "
                    + (info.pendingEntries == 1 ? "entry" : "entries")
                    + " waiting to heal, as reported by brick \(info.shownName); wait for the "
                    + "heal to finish (see glustercli volume heal \(volume.name) info "
                    + "summary)")
        }
        if removal.sets.contains(where: { volume.raisedQuorum(of: $0) != nil }) {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) has new replicas that are still healing, so stopping a "
                    + "brick now would block writes; wait for the heal to finish (glustercli "
                    + "wait volume \(volume.name) --for healed)")
        }
        try await WrittenFiles.check(removal, core)
    }
}

extension CopyReport {
    fileprivate var hasFiles: Bool { failure == nil && fill != .unannounced }
}
