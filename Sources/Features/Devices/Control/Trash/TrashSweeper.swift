import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Synchronization

/// Deletes this node's bricks from the trash when they expire or their device fills up.
final class TrashSweeper: Sendable {
    /// Bricks enter the trash only after a change in the store, so an idle node rarely needs to
    /// check an empty trash.
    struct Schedule {
        /// The steps that follow a change take some time, so the first checks are never skipped.
        private static let checksAfterChange = 4
        private static let runsPerIdleCheck = 40

        private var revision: Int64?
        private var emptyRuns = 0

        /// Returns true if this run must check the trash.
        mutating func begin(at revision: Int64) -> Bool {
            if revision != self.revision { (self.revision, emptyRuns) = (revision, 0) }
            defer { emptyRuns += 1 }
            return emptyRuns < Self.checksAfterChange
                || emptyRuns.isMultiple(of: Self.runsPerIdleCheck)
        }

        mutating func foundBricks() { emptyRuns = 0 }
    }

    private let schedule = Mutex(Schedule())

    var reconciler: ControlReconciler {
        ControlReconciler(
            "trash", summary: "Deletes expired bricks from the trash.",
            schedule: .every(.seconds(15)), deadline: .seconds(120)
        ) { context in
            [
                ReconcilerRun {
                    guard self.schedule.withLock({ $0.begin(at: context.revision) }) else { return }
                    try await self.run(on: context.node, context.core)
                }
            ]
        }
    }

    /// At or above this usage, each run deletes the oldest brick in the device's trash.
    static let crowdedPercent = 90
    /// The limit for one run.
    private static let purgesMax = 8

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let trash = await FormerSurvey(of: [node], core).records.flatMap(\.volume.trash)
        guard !trash.isEmpty else { return }
        schedule.withLock { $0.foundBricks() }
        let devices = try await Device.table.all(core).values.filter { $0.peer == node }
        let usages = await core.deviceUsage(of: devices)
        let policy = try await TrashPolicy(core)
        var changed: [BrickID: Int] = [:]
        for entry in trash where entry.keepSeconds != policy.seconds(for: entry) {
            changed[entry.brick.id] = policy.seconds(for: entry)
        }
        // A failure must not keep a full device from being purged. The next run retries.
        if !changed.isEmpty {
            _ = await core.perform(FormerVolumeCalls.retain, changed, on: [node])
        }
        let due = Self.due(
            trash, keeping: policy,
            now: Int64(Date().timeIntervalSince1970)
        ) { usages[Device.key(node, $0)]?.percent ?? 0 }
        try await core.purgeTrash(Array(due.shuffled().prefix(Self.purgesMax)), on: node)
    }

    /// `percent` returns how full a device is.
    static func due(
        _ trash: [FormerVolume.TrashedBrick], keeping policy: TrashPolicy, now: Int64,
        percent: (_ device: String) -> Int
    ) -> [BrickID] {
        Dictionary(grouping: trash) { $0.brick.space?.device ?? "" }.flatMap { device, entries in
            let full = percent(device)
            return entries.sorted { $0.since < $1.since }.enumerated().filter { place, entry in
                entry.isPurging || now - entry.since >= Int64(policy.seconds(for: entry))
                    || place == 0 && full >= crowdedPercent
            }.map(\.element.brick.id)
        }
    }
}

extension VolumeCore {
    /// Sends one request per brick, because each request has a deadline. If a brick cannot be
    /// deleted, the remaining bricks are still deleted.
    func purgeTrash(_ bricks: [BrickID], on peer: PeerID) async throws(GD2Error) {
        try await bricks.tryEach { brick in
            _ = try await send(
                FormerVolumeCalls.purge, [brick], to: peer,
                or: "cannot empty the trash on \(peerName(peer))")
        }
    }
}
