import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Placement

/// Starts scrubs that are overdue. A scrubber waits a full interval each time it starts
/// (bit-rot-scrub.c, `br_fsscan_schedule`), so a node that reboots weekly would never scrub.
enum ScrubSchedule {
    static let role = "scrubs"
    private static let feature = Feature.bitrot.name
    private static let key = "scrubs"

    static let reconciler = ControlReconciler.periodic(
        "overdue-scrubs", summary: "Starts bitrot scrubs that are overdue.",
        every: .seconds(300), deadline: .seconds(600)
    ) { node, core in
        try await reconcile(on: node, core, nowMs: Int64(Date().timeIntervalSince1970 * 1_000))
    }

    static func roles(of volume: Volume) -> [RoleDemand] {
        guard BitrotOption.isScrubbed(volume) else { return [] }
        return [
            RoleDemand(
                role, of: volume.id, subject: "all sets", tenure: .standing,
                bricks: volume.topology.bricks)
        ]
    }

    static func reconcile(on node: PeerID, _ core: any VolumeCore, nowMs: Int64)
        async throws(GD2Error)
    {
        let near = try await core.volumes().filter {
            BitrotOption.isScrubbed($0) && !$0.bricks(of: node).isEmpty
        }
        guard !near.isEmpty else { return }
        let plan = try await core.roles(role, with: nil)
        try await near.filter { plan[$0.id]?.first?.owner?.peer == node }.tryEach {
            try await keep($0, core, nowMs: nowMs)
        }
    }

    private static func keep(
        _ volume: Volume, _ core: any VolumeCore, nowMs: Int64
    ) async throws(GD2Error) {
        let stored = try await core.storedRecords(feature, of: volume)[key]
        let known = stored.flatMap { try? JSONDecoder().decode(ScrubLedger.self, from: Data($0)) }
        let peers = Set(volume.topology.bricks.map(\.peer))
        let reports = await core.query(BitrotCalls.status, volume.id, on: peers)
            .compactMapValues { try? $0.get() }
        var ledger = known ?? ScrubLedger()
        ledger.note(reports, of: volume, nowMs: nowMs)
        if ledger != known, let record = try? JSONEncoder().encode(ledger) {
            try await core.storeRecords([key: Array(record)], feature, of: volume)
        }
        let due = Set(ledger.due(reports, of: volume, nowMs: nowMs))
        guard !due.isEmpty else { return }
        try core.requireAll(
            await core.perform(BitrotCalls.scrubNow, volume.id, on: due),
            or: "cannot start the overdue scrub of volume \(volume.name)")
    }
}

extension BitrotOption {
    static func isScrubbed(_ volume: Volume) -> Bool {
        isOn(volume) && volume.options[scrub] != paused
    }

    /// The interval between scrubs (bit-rot-scrub.c, `br_fsscan_calculate_timeout`).
    static func scrubSeconds(of volume: Volume) -> Int64 {
        let hours: [String?: Int64] = ["hourly": 1, "daily": 24, "weekly": 168, "monthly": 720]
        return 3_600 * hours[volume.options[frequency], default: 336]
    }
}
