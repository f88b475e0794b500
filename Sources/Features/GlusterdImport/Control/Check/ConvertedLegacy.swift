import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// The snapshots and geo-replication sessions of a volume, for both the check and the import.
struct ConvertedLegacy {
    private(set) var legacy = GlusterdLegacy()
    /// The snapshots that cannot be imported, each with the reason. They stay on their disks.
    private(set) var omitted: [String] = []
    /// Volume groups, keyed by node and brick path.
    private var groups: [PeerID: [String: String]] = [:]

    /// `holders` are the nodes that have the current files of the volume.
    init(of volume: Volume, holders: [String], _ cluster: ClusterCheck) async throws(GD2Error) {
        let (core, ids) = (cluster.core, cluster.ids)
        let holders = holders.compactMap { cluster.peer($0)?.id }
        // A node with bricks has the newest state of the sessions.
        guard
            let holder = holders.first(where: { !volume.bricks(of: $0).isEmpty }) ?? holders.first,
            let answer = await core.query(GlusterdCalls.legacy, "\(volume.name)", on: [holder])[
                holder]
        else {
            throw GD2Error(
                .unavailable, "no node has glusterd's configuration files for volume \(volume.name)"
            )
        }
        let records = try answer.get()
        (legacy.info, legacy.clusterOptions) = (records.info, records.options)
        legacy.sessions = records.sessions
        let bricks = records.snapshots.flatMap(\.volume.bricks).filter { $0.device == nil }
        let paths = Set(bricks.compactMap(\.origin))
        let peers = Set(paths.isEmpty ? [] : bricks.compactMap { $0.peer(in: ids) })
        for (peer, answer) in await core.query(GlusterdCalls.volumeGroups, paths, on: peers) {
            groups[peer] = try answer.get()
        }
        for snapshot in records.snapshots {
            do throws(ImportBlocker) {
                try legacy.snapshots.append(convert(snapshot, of: volume.name, ids))
            } catch { omitted.append("\(snapshot.name) (\(error.why))") }
        }
    }

    /// Converts and stores the snapshots, then the sessions. If `call` is nil, it stores nothing.
    func handOver(
        to volume: Volume, _ core: any VolumeCore, for call: RouteCall?
    ) async throws(GD2Error) {
        guard let call else {
            _ = try InheritedSnapshots.convert(legacy, volume)
            _ = try InheritedSessions.convert(legacy, volume)
            return
        }
        let id = "\(volume.id)"
        try await InheritedSnapshots.convert(legacy, core.volume(id))(call, core)
        try await InheritedSessions.convert(legacy, core.volume(id))(call, core)
    }

    private func convert(
        _ snapshot: LegacyRecords.Snapshot, of origin: VolumeName, _ ids: [String: PeerID]
    ) throws(ImportBlocker) -> LegacySnapshot {
        if let plugin = snapshot.volume.values["snap_plugin"], plugin != "LVM" {
            throw ImportBlocker("it uses \(plugin), not LVM")
        }
        let volume = try ConvertedVolume("\(origin)", snapshot.volume, peers: ids).volume
        let name = "\(volume.id)".filter { $0 != "-" }
        var devices: [Int: String] = [:]
        for (position, brick) in volume.topology.bricks.enumerated() {
            let record = snapshot.volume.bricks[position]
            // glusterd 11 does not store the device. Derive it from the origin, as glusterd does
            // (snapshot/glusterd-lvm-snapshot.c, `glusterd_lvm_snapshot_activate`).
            let group = record.origin.flatMap { groups[brick.peer]?[$0] }
            guard let device = record.device ?? group.map({ "/dev/\($0)/\(name)_\(position)" })
            else {
                throw ImportBlocker(
                    "gd2 cannot determine which LVM volume group holds "
                        + "the snapshot's brick on \(record.host)")
            }
            devices[brick.index] = device
        }
        return LegacySnapshot(
            name: snapshot.name, info: snapshot.info, volume: volume, devices: devices)
    }
}

extension ClusterCheck {
    func handOver(_ found: Found, for call: RouteCall) async throws(GD2Error) {
        let volume = try await core.volume(found.info.name)
        let converted = try await ConvertedLegacy(of: volume, holders: found.info.keep, self)
        try await converted.handOver(to: volume, core, for: call)
    }
}
