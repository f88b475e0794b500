import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import Synchronization

/// Takes the snapshots that are due. The node that the planner chooses does it. Two others wait a
/// little longer, in case gd2-rest does not run there. One turn has one name, so it is never taken
/// twice.
final class ScheduledSnapshots: Sendable {
    private static let nodes = 3
    /// What each node leaves to the one before it, at most.
    private static let headStart = 120.0

    /// The last turns that are known to have their snapshots.
    private let done = Mutex<[Key: Date]>([:])

    private struct Key: Hashable {
        var volume: VolumeID
        var schedule: VolumeName
    }

    static func roles(of volume: Volume) -> [RoleDemand] {
        SnapshotSchedules(of: volume).all.map {
            RoleDemand(
                Snapshot.feature, of: volume.id, subject: "schedule \($0.name)", tenure: .standing,
                bricks: volume.topology.bricks)
        }
    }

    var reconciler: ControlReconciler {
        ControlReconciler(
            "scheduled-snapshots", summary: "Takes the snapshots that are due.",
            schedule: .every(.seconds(15)), deadline: .seconds(120)
        ) { try await self.runs(on: $0.node, $0.core) }
    }

    private func runs(on node: PeerID, _ core: any VolumeCore) async throws -> [ReconcilerRun] {
        let own = try await core.volumes().filter {
            !$0.bricks(of: node).isEmpty && !SnapshotSchedules(of: $0).all.isEmpty
        }
        guard !own.isEmpty else { return [] }
        let plan = try await core.roles(Snapshot.feature, with: nil)
        return own.map { volume in
            let schedules = Array(zip(SnapshotSchedules(of: volume).all, plan[volume.id] ?? []))
            return ReconcilerRun(volume) {
                try await schedules.tryEach { schedule, choice in
                    guard let place = choice.order.firstIndex(where: { $0.peer == node }) else {
                        return
                    }
                    do throws(GD2Error) {
                        try await self.take(schedule, volume, place: place, core, now: .now)
                    } catch {
                        throw GD2Error(error.code, "schedule \(schedule.name): \(error.message)")
                    }
                }
            }
        }
    }

    /// `place`: of this node in the planner's order.
    func take(
        _ schedule: SnapshotSchedule, _ volume: Volume, place: Int, _ core: any VolumeCore,
        now: Date
    ) async throws(GD2Error) {
        let turn = schedule.turn(at: now)
        let key = Key(volume: volume.id, schedule: schedule.name)
        // All of them have a chance in each turn.
        let headStart = min(Self.headStart, Double(schedule.minutes * 60 / Self.nodes))
        guard schedule.covers(turn), place < Self.nodes,
            now.timeIntervalSince(turn) >= Double(place) * headStart,
            done.withLock({ $0[key] }) != turn
        else { return }
        if try await core.takenNames(Snapshot.feature)[schedule.snapshot(of: turn)] == nil {
            do { try await take(schedule, turn, volume, core) } catch {
                // A node before this one is just taking it, or says why it cannot.
                if place > 0, error.code == .conflict { return }
                throw error
            }
        }
        done.withLock { $0[key] = turn }
    }

    private func take(
        _ schedule: SnapshotSchedule, _ turn: Date, _ volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let wish = SnapCreateReq(
            volume: "\(volume.id)", name: "\(schedule.name)", hasTimestamp: true,
            keep: schedule.keep)
        let call = RouteCall(caller: "schedule \(schedule.name)", parameters: [:])
        let creation = try await SnapshotCreation(wish, core, due: turn)
        let rotation = try SnapshotRotation(wish, of: creation.volume, core)
        try await creation.carryOut(for: call)
        try await rotation?.deleteOld(after: creation.name, for: call)
    }
}

/// Says when a schedule makes no snapshots.
enum ScheduleHealth {
    /// A snapshot may be so late, because nodes leave it to each other.
    private static let patience = 900.0

    static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        let volumes = (try? await core.volumes()) ?? []
        let scheduled = volumes.filter {
            $0.head.state == .started && !SnapshotSchedules(of: $0).all.isEmpty
        }
        let damaged = volumes.filter(SnapshotSchedules.areDamaged).map {
            FeatureFinding(
                code: "SNAPSHOT_MISSED", isError: true, volume: $0.name,
                why: "the record of its snapshot schedules is damaged", next: "set them again",
                command: "glustercli snapshot schedule set --help")
        }
        guard !scheduled.isEmpty, let taken = try? await core.takenNames(Snapshot.feature).keys
        else { return damaged }
        return damaged
            + scheduled.flatMap { volume in
                SnapshotSchedules(of: volume).all.compactMap {
                    finding(of: $0, volume, taken, now: .now)
                }
            }
    }

    static func finding(
        of schedule: SnapshotSchedule, _ volume: Volume, _ taken: some Collection<String>, now: Date
    ) -> FeatureFinding? {
        let turn = schedule.turn(at: now - patience)
        let first = schedule.snapshot(of: turn)
        // Later ones have greater names of the same length, and may have replaced it.
        let isMade = taken.contains {
            $0.count == first.count && $0.hasPrefix("\(schedule.name)_GMT_") && $0 >= first
        }
        guard schedule.covers(turn), !isMade else { return nil }
        return FeatureFinding(
            code: "SNAPSHOT_MISSED", isError: true, volume: volume.name,
            why: "schedule \(schedule.name) has made no snapshot since "
                + turn.formatted(.iso8601),
            next: "take one by hand to see why",
            command: "glustercli snapshot create \(schedule.name) \(volume.name) --timestamp")
    }
}
