import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Follows the recorded rebuilds until their new bricks have healed, and emits their events. Each
/// event precedes the change to the record, so a crash can repeat an event but not lose it.
struct RebuildTracker: Sendable {
    let survey: FailureSurvey
    let core: any VolumeCore

    /// Returns the rebuilds that have not ended.
    func advance(_ rebuilds: [RepairRecord.Rebuild]) async throws(GD2Error)
        -> [RepairRecord.Rebuild]
    {
        var open: [RepairRecord.Rebuild] = []
        for var rebuild in rebuilds {
            // The replacement may have failed, or its brick may have left the volume since.
            guard let volume = survey.volumes.first(where: { $0.id == rebuild.volume }),
                let new = volume.topology.bricks.first(where: { $0.index == rebuild.old.index }),
                new.id != rebuild.old.id, rebuild.new == nil || rebuild.new?.id == new.id
            else {
                try await replace(rebuild, with: nil)
                continue
            }
            let data = ["old-brick": core.name(of: rebuild.old), "new-brick": core.name(of: new)]
            if rebuild.new == nil {
                let intent = rebuild
                rebuild.new = new
                let event = FeatureEvent("repair.started", gluster: nil, data: data)
                try await replace(intent, with: rebuild, emitting: event, of: volume)
            }
            guard await hasHealed(new, of: volume) else {
                open.append(rebuild)
                continue
            }
            let event = FeatureEvent("repair.finished", gluster: nil, data: data)
            try await replace(rebuild, with: nil, emitting: event, of: volume)
        }
        return open
    }

    /// False if another failure keeps the heal from finishing. Such a rebuild must not delay the
    /// rebuilds of other sets.
    func canFinish(_ rebuild: RepairRecord.Rebuild, among open: [RepairRecord.Rebuild]) -> Bool {
        guard let volume = survey.volumes.first(where: { $0.id == rebuild.volume }),
            let new = volume.topology.bricks.first(where: { $0.id == rebuild.new?.id }),
            volume.head.state == .started, survey.failure(of: new) == nil
        else { return false }
        guard case .replicate = volume.topology.layout else {
            // The other new bricks of a disperse set have no fragments to rebuild from either.
            let unfilled = Set(open.compactMap { $0.new?.id })
            let sources = volume.members(ofSetWith: new).count {
                !unfilled.contains($0.id) && survey.state(of: $0) != .down
            }
            return sources >= Int(volume.topology.layout.sizeFactor)
        }
        return !volume.members(ofSetWith: new).contains {
            survey.failure(of: $0) != nil && survey.state(of: $0) == .down
        }
    }

    /// Does nothing if another node or `repair disable` has changed the record since it was read.
    private func replace(
        _ old: RepairRecord.Rebuild, with new: RepairRecord.Rebuild?,
        emitting event: FeatureEvent? = nil, of volume: Volume? = nil
    ) async throws(GD2Error) {
        try await RepairRecord.update(core) { record in
            guard record.rebuilds.contains(old) else { return }
            if let event { try await core.emit([event], of: volume) }
            guard let new else { return try await RepairRecord.remove([old.key], core) }
            try await RepairRecord.store(new, as: new.key, core)
        }
    }

    private func hasHealed(_ brick: Brick, of volume: Volume) async -> Bool {
        guard survey.state(of: brick) != .down else { return false }
        let wanted = CopyCalls.Bricks(
            volume: volume.id, indices: [brick.index], generation: volume.head.generation)
        let answer = await core.query(CopyCalls.reports, wanted, on: [brick.peer])[brick.peer]
        guard case .success(let reports) = answer, let report = reports[brick.index] else {
            return false
        }
        return report.failure == nil && report.fill == .filled
    }
}
