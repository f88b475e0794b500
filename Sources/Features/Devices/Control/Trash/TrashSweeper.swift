import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// Deletes this node's bricks from the trash when they expire or their device fills up.
struct TrashSweeper: Sendable {
    var reconciler: ControlReconciler {
        .periodic("trash", summary: "Deletes expired bricks from the trash.") {
            try await self.run(on: $0, $1)
        }
    }

    /// At or above this usage, each run deletes the oldest brick in the device's trash.
    static let crowdedPercent = 90
    /// The limit for one run.
    private static let purgesMax = 8

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let trash = await FormerSurvey(of: [node], core).records.flatMap(\.volume.trash)
        guard !trash.isEmpty else { return }
        let devices = try await Device.table.all(core).values.filter { $0.peer == node }
        let usages = await core.deviceUsage(of: devices)
        let due = Self.due(
            trash, keeping: try await TrashConfig.current(core).keepSeconds,
            now: Int64(Date().timeIntervalSince1970)
        ) { usages[Device.key(node, $0)]?.percent ?? 0 }
        try await core.purgeTrash(Array(due.shuffled().prefix(Self.purgesMax)), on: node)
    }

    /// `percent` returns how full a device is.
    static func due(
        _ trash: [FormerVolume.TrashedBrick], keeping seconds: Int, now: Int64,
        percent: (_ device: String) -> Int
    ) -> [BrickID] {
        Dictionary(grouping: trash) { $0.brick.space?.device ?? "" }.flatMap { device, entries in
            let full = percent(device)
            return entries.sorted { $0.since < $1.since }.enumerated().filter { place, entry in
                entry.isPurging || now - entry.since >= seconds
                    || place == 0 && full >= crowdedPercent
            }.map(\.element.brick.id)
        }
    }
}

extension TrashConfig {
    static let table = DeviceTable<TrashConfig>(name: "device-trash")
    static let key = "config"

    static func current(_ core: any VolumeCore) async throws(GD2Error) -> TrashConfig {
        try await table.all(core)[key] ?? TrashConfig(keepSeconds: 24 * 3_600)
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
