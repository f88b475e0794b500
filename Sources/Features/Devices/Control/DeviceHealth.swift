import Feature
import FeatureModel
import Formats
import GlusterModel

/// Reports devices that are nearly full or have failed, under the first volume on each device.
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
        let others =
            volumes.count == 1
            ? "" : " (shared with \((volumes.count - 1).counted("other volume")))"
        let label = "\(entry.node) \(entry.device.path)"
        // Unreachable nodes are reported in a separate finding.
        let seen = usage?.isKnown == true ? usage?.problem : nil
        if let problem = seen ?? (entry.device.state == .failed ? "it is marked as failed" : nil) {
            return FeatureFinding(
                code: "DEVICE_FAILED", isError: true, volume: volume,
                why: "device \(entry.name)\(others) is unusable: \(problem)",
                next: "mount or attach the disk, or rebuild its bricks on other devices",
                command: "glustercli device remove \(label) --failed")
        }
        if usage?.didQueryFail == true, let problem = usage?.problem {
            return FeatureFinding(
                code: "DEVICE_FILLS", isError: false, volume: volume,
                why: "cannot check the usage of device \(entry.name)\(others): \(problem)",
                next: "check LVM on \(entry.node)", command: "lvs")
        }
        guard let percent = usage?.percent, percent >= highPercent else { return nil }
        return FeatureFinding(
            code: "DEVICE_FILLS", isError: percent >= fullPercent, volume: volume,
            why: "device \(entry.name)\(others) is \(percent)% full",
            next: "empty the trash, delete snapshots or files, or move bricks to a new device",
            command: "glustercli device show \(label)")
    }
}
