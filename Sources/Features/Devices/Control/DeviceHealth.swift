import Feature
import FeatureModel
import GlusterModel

/// Warns of devices that fill up or fail, under the name of the first volume on each.
enum DeviceHealth {
    private static let highPercent = 80
    static let fullPercent = 95

    @Sendable static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let volumes = try? await core.volumes(),
            volumes.contains(where: { $0.topology.capacity != nil }),
            let inventory = try? await DeviceInventory(core)
        else { return [] }
        let used = inventory.entries.values.filter { !$0.bricks.isEmpty }
        let usages = await core.deviceUsage(of: used.map(\.device))
        return used.compactMap { finding(of: $0, usages[$0.device.key]) }
    }

    static func finding(of entry: DeviceInventory.Entry, _ usage: DeviceUsage?) -> FeatureFinding? {
        let volumes = Set(entry.bricks.map(\.volume))
        guard let volume = volumes.min() else { return nil }
        let others = volumes.count == 1 ? "" : " (also used by \(volumes.count - 1) more)"
        let words = "\(entry.node) \(entry.device.path)"
        // A node that does not answer has a finding of its own.
        let seen = usage?.isKnown == true ? usage?.problem : nil
        if let problem = seen ?? (entry.device.state == .failed ? "it is marked as failed" : nil) {
            return FeatureFinding(
                code: "DEVICE_FAILED", isError: true, volume: volume,
                why: "its device \(entry.name)\(others) does not work: \(problem)",
                next: "mount or attach the disk, or rebuild its bricks on other devices",
                command: "glustercli device remove \(words) --failed")
        }
        if usage?.didQueryFail == true, let problem = usage?.problem {
            return FeatureFinding(
                code: "DEVICE_FILLS", isError: false, volume: volume,
                why: "cannot check the usage of its device \(entry.name)\(others): \(problem)",
                next: "check LVM on \(entry.node)", command: "lvs")
        }
        guard let percent = usage?.percent, percent >= highPercent else { return nil }
        return FeatureFinding(
            code: "DEVICE_FILLS", isError: percent >= fullPercent, volume: volume,
            why: "its device \(entry.name)\(others) is \(percent) % full",
            next: "empty the trash, delete snapshots or files, or move bricks to a new device",
            command: "glustercli device show \(words)")
    }
}
