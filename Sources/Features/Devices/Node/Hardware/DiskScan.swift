import Disks
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error

/// Lists a node's disks, and finds out whether `device add` would accept each of them.
struct DiskScan: Sendable {
    let devices: [Device]
    let smart: [SmartResult]
    let node: any NodeTools

    func run() async throws(GD2Error) -> [DiskInfo] {
        var seen: Set<String> = []
        let all = try await BlockDevice.list(on: node).flatMap(\.tree)
        let disks = all.filter { Self.isListed($0) && seen.insert($0.name).inserted }
        let found = await disks.gather(atOnce: DiskLimits.toolsAtOnce) { [await info(of: $0)] }
        return found.sorted { ($0.path.count, $0.path) < ($1.path.count, $1.path) }
    }

    /// Omits mounted loop devices, because each brick in an image file has one.
    private static func isListed(_ disk: BlockDevice) -> Bool {
        guard let type = disk.type, disk.size != 0 else { return false }
        if type == "loop" { return disk.mountPoint == nil }
        return type == "disk" || type == "mpath" || type.hasPrefix("raid")
    }

    private func info(of disk: BlockDevice) async -> DiskInfo {
        var info = DiskInfo(path: disk.name, size: disk.size ?? 0, reason: await use(of: disk))
        if info.free, devices.contains(where: { $0.path == disk.name }) {
            let alias = await persistentName(of: disk.name)
            let reason = "empty, but device \(disk.name) is another disk that had this name"
            info = DiskInfo(
                path: alias ?? disk.name, size: info.size, reason: alias == nil ? reason : nil)
        }
        info.model = BlockDevice.unpadded(disk.model)
        info.serial = BlockDevice.unpadded(disk.serial)
        if let result = smart.first(where: { $0.disk == SmartResult.name(of: disk) }) {
            info.smart = result.prediction == nil ? "passed" : "failing"
        }
        return info
    }

    /// Returns nil if the disk is free.
    private func use(of disk: BlockDevice) async -> String? {
        // A device's path is only the name that its disk had when it was added.
        // Without udev, as in a container, lsblk may not report the content.
        if disk.content == "LVM2_member" || disk.children?.first?.type == "lvm",
            let group = try? await VolumeGroup.name(of: disk.name, on: node),
            let device = devices.first(where: { $0.group == group })
        {
            return "added as device \(device.path)"
        }
        if let point = disk.tree.compactMap(\.mountPoint).min() {
            return point == "[SWAP]" ? "used as swap" : "mounted at \(point)"
        }
        if let child = disk.children?.first {
            return child.type == "part" ? "has partitions" : "used by \(child.name)"
        }
        if let content = disk.content ?? disk.partitionTable { return "contains \(content)" }
        if disk.isReadOnly == true { return "read-only" }
        if (disk.size ?? 0) < DeviceSetup.bytesMin { return "too small" }
        do throws(GD2Error) {
            let content = try await DeviceSetup(path: disk.name, others: [])
                .content(node, within: DiskLimits.toolDeadline)
            return content.map { "contains \($0)" }
        } catch { return error.message }
    }

    private func persistentName(of disk: String) async -> String? {
        let found = try? await node.runOutside(
            "/usr/bin/find", ["-L", "/dev/disk/by-id", "/dev/disk/by-path", "-samefile", disk],
            within: DiskLimits.toolDeadline)
        let names: [String] = (found?.output ?? "").nonEmptyLines.map { String($0) }
        return Set(names).subtracting(devices.map(\.path)).min()
    }
}
