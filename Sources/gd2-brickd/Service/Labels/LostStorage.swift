import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem

/// Mounts the thin volumes and image files of unknown bricks at their usual paths. A read-only
/// mount would not do, because after a crash the newest label may be only in the XFS log.
struct LostStorage: Sendable {
    private let node: any NodeTools
    private let mounts: MountPoints
    /// The bricks of the cluster's volumes and of its trash, whose mounts are managed elsewhere.
    private let used: [BrickPath]
    private var mounted: Set<String> = []
    private var tried: Set<String> = []
    private(set) var poolBytes: [String: UInt64] = [:]
    private(set) var problems: [String] = []

    init(node: any NodeTools, mounts: MountPoints, used: [BrickPath]) {
        self.node = node
        self.mounts = mounts
        self.used = used
    }

    /// Returns the new mount points.
    mutating func mountVolumes(in name: String) async -> [String] {
        let group = VolumeGroup(name, on: node)
        let volumes: [String: LogicalVolume]
        let selected: [String]
        do throws(GD2Error) {
            volumes = try await group.volumes()
            // Snapshots have names like those of clones, but skip activation (lvmthin(7)).
            selected = try await group.activatedThinVolumes()
        } catch {
            problems.append("volume group \(name) cannot be read (\(error.message))")
            return []
        }
        poolBytes[name] = volumes["pool"]?.bytes
        var directories: [String] = []
        for volume in selected {
            guard let directory = Self.directory(of: volume, in: name), claim(directory) else {
                continue
            }
            let device = group.device(of: volume)
            do throws(GD2Error) {
                try await group.setActive(true, volume)
                let type = try await node.output(
                    of: "/sbin/blkid", ["-o", "value", "-s", "TYPE", device])
                let options = type.contains("xfs") ? "noatime,nouuid,discard" : "noatime"
                try await mount(["-o", options, device], at: directory)
                directories.append(directory)
            } catch { problems.append("\(device) cannot be mounted (\(error.message))") }
        }
        return directories
    }

    static func directory(of volume: String, in group: String) -> String? {
        if group.hasPrefix("gd2-"), volume.hasPrefix("brick-") {
            return "\(Device.thinMounts)\(group)/\(volume)"
        }
        guard volume.hasPrefix("gd2-"), !volume.hasPrefix("gd2-before-") else { return nil }
        return CloneDisk(group: group, volume: volume).directory
    }

    /// Returns the mount point if it is new.
    mutating func mountImage(at directory: String) async -> [String] {
        guard claim(directory) else { return [] }
        let image = directory + ".img"
        do throws(GD2Error) {
            // A bind mount shows an image that is in use under a second path.
            guard try await node.output(of: "/sbin/losetup", ["-j", image]).isEmpty else {
                return []
            }
            try await mount(["-t", "xfs", "-o", "loop,noatime,discard", image], at: directory)
            return [directory]
        } catch {
            problems.append("\(image) cannot be mounted (\(error.message))")
            return []
        }
    }

    /// Does nothing and returns false unless this search has mounted the directory.
    func unmount(_ directory: String) async -> Bool {
        guard mounted.contains(directory) else { return false }
        await attempt("unmount", directory) {
            try await node.output(of: "/bin/umount", [directory])
        }
        return true
    }

    private mutating func claim(_ directory: String) -> Bool {
        let isUsed = used.contains { "\($0)/".hasPrefix(directory + "/") }
        guard !isUsed, !mounts.all.contains(directory) else { return false }
        return tried.insert(directory).inserted
    }

    private mutating func mount(_ arguments: [String], at directory: String) async throws(GD2Error)
    {
        try await node.output(of: "/bin/mkdir", ["-p", directory])
        try await node.output(of: "/bin/mount", arguments + [directory])
        mounted.insert(directory)
    }
}
