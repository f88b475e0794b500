import Disks
import Feature
import Formats
import GD2Error
import GlusterModel
import HostSystem

/// How a device is now.
struct DeviceUsage: Hashable, Sendable, Codable {
    /// Bytes that are not written.
    var free: UInt64 = 0
    /// Of its data or its metadata, whichever is fuller.
    var percent = 0
    var problem: String?
    /// False: its node did not say, and `problem` tells why.
    var isKnown = true
    /// True if the node is reachable, but could not query the device.
    var didQueryFail: Bool?
    /// LVM does not report the usage of an inactive pool, so `free` is only an upper bound.
    var isInactive: Bool?

    init(problem: String, isKnown: Bool = true) {
        (self.problem, self.isKnown) = (problem, isKnown)
    }
    init(free: UInt64, percent: Int) { (self.free, self.percent) = (free, percent) }

    init(_ pool: LogicalVolume?) {
        guard let pool else {
            self.init(problem: "LVM does not find its thin pool: is the disk there?")
            return
        }
        self.init(
            free: UInt64(Double(pool.bytes) * (100 - (pool.dataPercent ?? 0)) / 100),
            percent: Int(pool.usedPercent ?? 0))
        if pool.usedPercent == nil { isInactive = true }
        if !pool.health.isEmpty, pool.health != "out_of_data" {
            problem = "LVM calls its thin pool \(pool.health)"
        }
    }
}

enum DeviceQuestions {
    static let setUp = NodeAction<DeviceSetup, DeviceSetup.Outcome>("devices.set-up")
    static let release = NodeAction<Device, Bool>("devices.release")
    /// By their keys.
    static let usage = NodeQuery<[Device], [String: DeviceUsage]>("devices.usage")
    /// The whole disks in a folder, each by one name.
    static let disks = NodeQuery<String, [String]>("devices.disks")

    static let handlers = [
        NodeHandler(setUp) { setup, node throws(GD2Error) in try await setup.run(on: node) },
        NodeHandler(release) { device, node throws(GD2Error) in
            if let group = device.group {
                try await ThinPool(node: node).release(group)
            } else {
                try requireNoSnapshots(on: device)
                if device.kind == .zfs, try await Datasets(node: node).hasSnapshots(device.path) {
                    throw snapshotsLeft(in: device.path)
                }
                try await node.output(of: "/bin/rm", ["-f", "\(device.path)/\(FolderState.mark)"])
            }
            return true
        },
        NodeHandler(usage) { devices, node throws(GD2Error) in await usage(of: devices, node) },
        NodeHandler(disks) { folder, node throws(GD2Error) in
            disks(in: try await node.output(of: "/bin/sh", ["-c", listing, folder]))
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
            let words = line.split(separator: " ")
            let isWhole = words.count == 3 && ["disk", "mpath", "loop"].contains(words[1])
            return isWhole && seen.insert(words[0]).inserted ? String(words[2]) : nil
        }
    }

    static func requireNoSnapshots(on device: Device) throws(GD2Error) {
        let directory = "\(device.path)/\(Btrfs.snapshotDirectory)"
        guard try pathExists(directory), directoryEntries(directory)?.isEmpty != true else {
            return
        }
        throw snapshotsLeft(in: directory)
    }

    private static func snapshotsLeft(in directory: String) -> GD2Error {
        GD2Error(
            .conflict,
            "\(directory) still holds copies of snapshots; delete those snapshots first "
                + "(glustercli snapshot list)")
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
            if let problem = await FolderState.problem(of: device.path) {
                return DeviceUsage(problem: problem)
            }
            if device.kind == .zfs { return try await Datasets(node: node).usage(of: device.path) }
        } catch {
            var usage = DeviceUsage(problem: error.message, isKnown: false)
            usage.didQueryFail = true
            return usage
        }
        guard let state = await FolderState.of(device.path), state.bytes > 0 else {
            return DeviceUsage(problem: "its disk does not answer")
        }
        let used = Double(state.bytes) - Double(state.free)
        return DeviceUsage(free: state.free, percent: Int(100 * used / Double(state.bytes)))
    }
}

extension VolumeCore {
    /// Of each of `devices`, by its key.
    func usage(of devices: [Device]) async -> [String: DeviceUsage] {
        let found = await Array(Dictionary(grouping: devices, by: \.peer)).gather { peer, own in
            let answer = await query(DeviceQuestions.usage, own, on: [peer])[peer]
            var why = "its node does not answer"
            if case .failure(let error) = answer {
                why = "its node does not say how it is: \(error.message)"
            }
            let usages = (try? answer?.get()) ?? [:]
            return own.map { [why] in
                ($0.key, usages[$0.key] ?? DeviceUsage(problem: why, isKnown: false))
            }
        }
        return Dictionary(found) { first, _ in first }
    }

    /// `refusal`: what was not done, for the reason in the error.
    func send<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peer: PeerID,
        or refusal: String
    ) async throws(GD2Error) -> Answer {
        switch await send(question, argument, to: [peer])[peer] {
        case .success(let answer): return answer
        case .failure(let error): throw GD2Error(error.code, "\(refusal): \(error.message)")
        case nil: throw GD2Error(.unavailable, "\(refusal): \(peerName(peer)) does not answer")
        }
    }
}
