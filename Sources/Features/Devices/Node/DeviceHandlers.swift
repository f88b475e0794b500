import Disks
import EventLoops
import Feature
import FeatureAPI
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
            } else if await DirectoryFacts.otherOwner(of: device.path) == nil {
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
        NodeHandler(DeviceCalls.health) { _, node throws(GD2Error) in
            await DiskMonitor.shared.report(on: node)
        },
        NodeHandler(DeviceCalls.scan) { devices, node throws(GD2Error) in
            let smart = DiskMonitor.shared.memory(on: node).smart
            return try await DiskScan(devices: devices, smart: smart, node: node).run()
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
        let states = await DiskMonitor.shared.states(of: devices, on: node)
        let places = DiskMonitor.shared.memory(on: node).places
        let found = await devices.gather { (device: Device) -> [(String, DeviceUsage)] in
            var result = await withTaskGroup(of: DeviceUsage.self) { group -> DeviceUsage in
                group.addTask { await usage(of: device, states[device.key] ?? .untested, node) }
                if states.values.contains(.hung) {
                    group.addTask {
                        try? await ServiceClock.system.sleep(DiskLimits.usageWaitIfHung)
                        return DeviceUsage(unknown: "another disk of the node hangs")
                    }
                }
                defer { group.cancelAll() }
                return await group.next() ?? DeviceUsage(unknown: "gd2-brickd is stopping")
            }
            result.disk = places[device.group ?? device.path]?.disk
            return [(device.key, result)]
        }
        return Dictionary(found) { first, _ in first }
    }

    static func usage(of device: Device, _ probed: DiskState, _ node: any NodeTools) async
        -> DeviceUsage
    {
        let failure = probed.problem.map { DeviceUsage(problem: $0) }
        if let failure, probed == .hung || device.group == nil { return failure }
        do {
            if let group = device.group {
                let pool = try await VolumeGroup(group, on: node).volumes()[ThinPool.pool]
                // XFS can shut down when its pool is full, although the disk works.
                if let failure, pool?.isFull != true { return failure }
                return DeviceUsage(pool)
            }
            if device.kind == .zfs {
                return try await DatasetProvider(node: node).usage(of: device.path)
            }
        } catch { return failure ?? DeviceUsage(unknown: error.message) }
        guard let state = await DirectoryFacts.of(device.path), state.bytes > 0 else {
            return DeviceUsage(unknown: "the disk did not report its usage")
        }
        let used = Double(state.bytes) - Double(state.free)
        return DeviceUsage(free: state.free, percent: Int(100 * used / Double(state.bytes)))
    }
}

extension LogicalVolume {
    var isFull: Bool { health == "out_of_data" }
}

extension DeviceUsage {
    init(unknown cause: String) {
        self.init(problem: cause, isKnown: false)
        didQueryFail = true
    }

    init(_ pool: LogicalVolume?) {
        guard let pool else {
            self.init(problem: "LVM cannot find the thin pool; check that the disk is attached")
            return
        }
        self.init(
            free: UInt64(Double(pool.bytes) * (100 - (pool.dataPercent ?? 0)) / 100),
            percent: Int(pool.usedPercent ?? 0))
        if pool.usedPercent == nil { isInactive = true }
        if !pool.health.isEmpty, !pool.isFull {
            problem = "the thin pool is unhealthy (LVM status \"\(pool.health)\")"
        }
    }
}
