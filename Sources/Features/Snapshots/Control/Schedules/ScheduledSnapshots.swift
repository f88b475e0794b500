import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement
import Synchronization

/// Takes the snapshots that are due, on the node that the planner chooses. Two standby nodes try
/// after a delay, in case gd2-rest is not running there. The snapshot's name is derived from its
/// due time, so it is never taken twice.
final class ScheduledSnapshots: Sendable {
    private static let nodes = 3
    /// The maximum head start, in seconds, that each node has over the next.
    private static let headStart = 120.0

    /// The latest due time of each schedule whose snapshot is known to exist.
    private let done = Mutex<[Key: Date]>([:])
    /// When each recently stopped volume was last seen stopped. The store has no start times.
    private let lastStopped = Mutex<[VolumeID: Date]>([:])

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

    var healthCheck: HealthCheck {
        HealthCheck("snapshot schedules", codes: ["SNAPSHOT_MISSED"]) {
            core async throws(GD2Error) in
            let paused = self.recentlyStopped(among: try await core.volumes(), now: .now)
            return try await ScheduleHealth.examine(core, paused: paused)
        }
    }

    /// Records the stopped volumes, and returns those that were stopped within the grace period.
    @discardableResult
    func recentlyStopped(among volumes: [Volume], now: Date) -> Set<VolumeID> {
        lastStopped.withLock { times in
            for volume in volumes where volume.head.state != .started { times[volume.id] = now }
            times = times.filter { now.timeIntervalSince($0.value) < ScheduleHealth.gracePeriod }
            return Set(times.keys)
        }
    }

    private func runs(on node: PeerID, _ core: any VolumeCore) async throws -> [ReconcilerRun] {
        let scheduled = try await core.volumes().filter { !SnapshotSchedules(of: $0).all.isEmpty }
        recentlyStopped(among: scheduled, now: .now)
        let own = scheduled.filter { !$0.bricks(of: node).isEmpty }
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

    /// `place` is this node's position in the planner's order.
    func take(
        _ schedule: SnapshotSchedule, _ volume: Volume, place: Int, _ core: any VolumeCore,
        now: Date
    ) async throws(GD2Error) {
        // Snapshots of a stopped volume are identical, and would rotate its history away.
        guard volume.head.state == .started else { return }
        let turn = schedule.turn(at: now)
        let key = Key(volume: volume.id, schedule: schedule.name)
        // Shorten the delay so that every node gets a chance within one interval.
        let headStart = min(Self.headStart, Double(schedule.minutes * 60 / Self.nodes))
        guard schedule.covers(turn), place < Self.nodes,
            now.timeIntervalSince(turn) >= Double(place) * headStart,
            done.withLock({ $0[key] }) != turn
        else { return }
        if try await core.takenNames(Snapshot.feature)[schedule.snapshot(of: turn)] == nil {
            do { try await take(schedule, turn, volume, core) } catch {
                // An earlier node is taking the snapshot, or is already reporting the error.
                if place > 0, error.code == .conflict { return }
                throw error
            }
        }
        done.withLock { $0[key] = turn }
    }

    private func take(
        _ schedule: SnapshotSchedule, _ turn: Date, _ volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let spec = SnapCreateReq(
            volume: "\(volume.id)", name: "\(schedule.name)", hasTimestamp: true,
            keep: schedule.keep)
        let call = RouteCall(caller: "schedule \(schedule.name)", parameters: [:])
        let creation = try await SnapshotCreation(spec, core, due: turn)
        let rotation = try SnapshotRotation(spec, of: creation.volume, core)
        try await creation.execute(for: call)
        try await rotation?.deleteOld(after: creation.name, for: call)
    }
}

/// Reports schedules that have missed a snapshot.
enum ScheduleHealth {
    /// The grace period in seconds, which allows for the delays between standby nodes.
    static let gracePeriod = 900.0

    /// The schedules of the `paused` volumes have not had time to catch up.
    static func examine(_ core: any VolumeCore, paused: Set<VolumeID> = [])
        async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        let scheduled = volumes.filter {
            $0.head.state == .started && !paused.contains($0.id)
                && !SnapshotSchedules(of: $0).all.isEmpty
        }
        let damaged = volumes.filter(SnapshotSchedules.areDamaged).map {
            FeatureFinding(
                code: "SNAPSHOT_MISSED", isError: true, volume: $0.name,
                why: "the volume's saved snapshot schedules are corrupt",
                next: "delete the schedules, then create them again",
                command: SnapshotSchedules.discardCommand(for: $0))
        }
        guard !scheduled.isEmpty else { return damaged }
        let taken = try await core.takenNames(Snapshot.feature).keys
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
        let turn = schedule.turn(at: now - gracePeriod)
        let first = schedule.snapshot(of: turn)
        // A later snapshot may have replaced this one. Its name has the same length and sorts after
        // it.
        let isMade = taken.contains {
            $0.count == first.count && $0.hasPrefix("\(schedule.name)_GMT_") && $0 >= first
        }
        guard schedule.covers(turn), !isMade else { return nil }
        return FeatureFinding(
            code: "SNAPSHOT_MISSED", isError: true, volume: volume.name,
            why: "schedule \(schedule.name) missed the snapshot that was due at "
                + turn.formatted(.iso8601),
            next: "take a snapshot manually to see the error",
            remedy: .takeSnapshot("\(schedule.name)", of: "\(volume.name)"))
    }
}
