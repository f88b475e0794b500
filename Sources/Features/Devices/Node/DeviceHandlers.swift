import Disks
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import HostSystem

/// The node's side of ``DeviceCalls``.
enum DeviceHandlers {
    static let all = [
        NodeHandler(DeviceCalls.setUp) { setup, node throws(GD2Error) in
            try await setup.run(on: node)
        },
        NodeHandler(DeviceCalls.release) { device, node throws(GD2Error) in
            if let group = device.group {
                try await ThinPool(node: node).release(group)
            } else {
                try requireNoSnapshots(on: device)
                if device.kind == .zfs,
                    try await DatasetProvider(node: node).hasSnapshots(device.path)
                {
                    throw snapshotsLeft(in: device.path)
                }
                try await node.output(
                    of: "/bin/rm", ["-f", "\(device.path)/\(DirectoryFacts.mark)"])
            }
            return true
        },
        NodeHandler(DeviceCalls.usage) { devices, node throws(GD2Error) in
            await usage(of: devices, node)
        },
        NodeHandler(DeviceCalls.disks) { directory, node throws(GD2Error) in
            disks(in: try await node.output(of: "/bin/sh", ["-c", listing, directory]))
        },
    ]

    private static let listing = """
        for disk in "$0"/*; do
            [ ! -b "$disk" ] || echo "$(lsblk -dnr -o MAJ:MIN,TYPE "$disk") $disk"
        done
        """

    static func disks(in listing: String) -> [String] {
        var seen: Set<Substring> = []
        return listing.nonEmptyLines.compactMap { line in
            let fields = line.split(separator: " ")
            let isWhole = fields.count == 3 && ["disk", "mpath", "loop"].contains(fields[1])
            return isWhole && seen.insert(fields[0]).inserted ? String(fields[2]) : nil
        }
    }

    static func requireNoSnapshots(on device: Device) throws(GD2Error) {
        let directory = "\(device.path)/\(BrickDisk.btrfsCopies)"
        guard try pathExists(directory), directoryEntries(directory)?.isEmpty != true else {
            return
        }
        throw snapshotsLeft(in: directory)
    }

    private static func snapshotsLeft(in directory: String) -> GD2Error {
        GD2Error(
            .conflict,
            "\(directory) still contains snapshots; delete them first (see glustercli snapshot "
                + "list)"
        )
    }

    static func usage(of devices: [Device], _ node: any NodeTools) async -> [String: DeviceUsage] {
        let found = await devices.gather { [($0.key, await usage(of: $0, node))] }
        return Dictionary(found) { first, _ in first }
    }

    private static func usage(of device: Device, _ node: any NodeTools) async -> DeviceUsage {
        do {
            if let group = device.group {
                return DeviceUsage(try await VolumeGroup(group, on: node).volumes()[ThinPool.pool])
            }
            if let problem = await DirectoryFacts.problem(of: device.path) {
                return DeviceUsage(problem: problem)
            }
            if device.kind == .zfs {
                return try await DatasetProvider(node: node).usage(of: device.path)
            }
        } catch {
            var usage = DeviceUsage(problem: error.message, isKnown: false)
            usage.didQueryFail = true
            return usage
        }
        guard let state = await DirectoryFacts.of(device.path), state.bytes > 0 else {
            return DeviceUsage(problem: "the disk is not responding")
        }
        let used = Double(state.bytes) - Double(state.free)
        return DeviceUsage(free: state.free, percent: Int(100 * used / Double(state.bytes)))
    }
}

extension DeviceUsage {
    init(_ pool: LogicalVolume?) {
        guard let pool else {
            self.init(problem: "LVM cannot find the thin pool; check that the disk is attached")
            return
        }
        self.init(
            free: UInt64(Double(pool.bytes) * (100 - (pool.dataPercent ?? 0)) / 100),
            percent: Int(pool.usedPercent ?? 0))
        if pool.usedPercent == nil { isInactive = true }
        if !pool.health.isEmpty, pool.health != "out_of_data" {
            problem = "the thin pool is unhealthy (LVM status \"\(pool.health)\")"
        }
    }
}
