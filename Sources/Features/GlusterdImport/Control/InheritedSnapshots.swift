import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Imports glusterd's snapshots, which are also thin volumes but are named differently.
enum InheritedSnapshots {
    /// Converts the snapshots of a glusterd volume, and returns the work that stores them.
    /// `import check` runs only the conversion. Both may be repeated.
    @Sendable static func convert(_ legacy: GlusterdLegacy, _ volume: Volume) throws(GD2Error)
        -> @Sendable (RouteCall, any VolumeCore) async throws(GD2Error) -> Void
    {
        var settings = legacy.clusterOptions.filter { SnapshotSettings.names.contains($0.key) }
        settings["activate-on-create"] = legacy.clusterOptions["snap-activate-on-create"]
        if let limit = legacy.info[SnapshotSettings.hard],
            limit != "\(SnapshotCreation.perVolumeMax)"
        {
            settings["\(volume.id)"] = limit
        }
        var records: [String: [UInt8]] = [:]
        for old in legacy.snapshots {
            let name = try Snapshot.name(name(old.name)).description
            guard try records.updateValue(snapshot(old, of: volume).encoded(), forKey: name) == nil
            else {
                throw GD2Error(
                    .conflict, "cannot import two snapshots under the same name (\(name))")
            }
        }
        return { [settings, records] call, core throws(GD2Error) in
            if !settings.isEmpty { try await core.setSettings(settings, Snapshot.feature) }
            let known = try await SnapshotCatalog(core: core).snapshots(of: volume)
            for (name, record) in records where known[name] == nil {
                let change = FeatureChange(
                    operation: "import-snapshot", steps: [], records: [name: record], taken: [name])
                try await core.execute(change, Snapshot.feature, of: volume, for: call)
            }
        }
    }

    /// `a_GMT-2026.01.31-23.59.59` becomes `a_GMT_2026_01_31_23_59_59`.
    static func name(_ old: String) -> String {
        guard let time = old.ranges(of: "_GMT-").last?.lowerBound else { return old }
        return old[..<time] + String(old[time...].map { ".-".contains($0) ? "_" : $0 })
    }

    static func snapshot(_ old: LegacySnapshot, of volume: Volume) throws(GD2Error) -> Snapshot {
        var then = old.volume
        (then.head.id, then.head.credentials) = (volume.id, nil)
        var disks: [Int: BrickDisk] = [:]
        for (place, copy) in old.volume.topology.bricks.enumerated() {
            let device = (old.devices[copy.index] ?? "").split(separator: "/")
            guard device.count == 3, let mount = "\(copy.path)".firstRange(of: /\/brick\d+/) else {
                throw GD2Error(
                    .conflict,
                    "cannot parse the path or LVM device of brick \(copy.path) in snapshot "
                        + "\(old.name)"
                )
            }
            let below = "\(copy.path)"[mount.upperBound...]
            // If the brick has been replaced since, the snapshot can be cloned but not restored.
            let brick =
                volume.topology.bricks.first {
                    $0.index == copy.index && $0.peer == copy.peer && "\($0.path)".hasSuffix(below)
                } ?? copy
            then.topology.bricks[place] = brick
            let directory = String("\(brick.path)".dropLast(below.count))
            disks[copy.index] = BrickDisk(
                group: String(device[1]), volume: "",
                mount: .init(directory: directory, type: "", options: ""), copy: String(device[2]))
        }
        let seconds = old.info["time-stamp"].flatMap { UInt32($0) } ?? 0
        var snapshot = Snapshot(
            then, id: old.info["snap-id"].flatMap { VolumeID($0) } ?? old.volume.id,
            takenMs: Int64(seconds) * 1_000, description: old.info["desc"])
        snapshot.disks = disks
        return snapshot
    }
}
