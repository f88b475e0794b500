import Disks
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel

extension DeviceSetup {
    /// A smaller device could not hold a brick.
    static let bytesMin: UInt64 = 400 << 20

    func run(on node: any NodeTools) async throws(GD2Error) -> Outcome {
        try await path.hasPrefix("/dev/") ? disk(node) : directory(node)
    }

    private func disk(_ node: any NodeTools) async throws(GD2Error) -> Outcome {
        guard kind ?? .lvm == .lvm else {
            throw GD2Error(
                .invalid,
                "a raw disk can only be added with --provisioner lvm; "
                    + "to use another provisioner, mount the disk and add its mount point"
            )
        }
        let listed = try await node.runOutside("/bin/lsblk", ["-dnbr", "-o", "SIZE", path])
        guard listed.status == 0, let bytes = UInt64(listed.output.filter { !$0.isWhitespace })
        else {
            throw GD2Error(.invalid, "disk not found; run lsblk on the node to list its disks")
        }
        try checkSize(bytes)
        let pools = ThinPool(node: node)
        let found = try await content(node)
        var group: String?
        // An interrupted run may have created the group.
        if found?.contains("LVM2_member") == true {
            do { group = try await pools.ownGroup(of: path) } catch {
                throw GD2Error(
                    .conflict,
                    "the disk has LVM metadata that cannot be read (\(error.message)); if you "
                        + "are sure that the disk holds no data you need, erase it with wipefs "
                        + "first"
                )
            }
        }
        if let group, let other = others.first(where: { $0.group == group }) {
            throw GD2Error(.conflict, "the disk has already been added as \(other.path)")
        }
        let content = group == nil ? found : nil
        var device = Device(peer: node.peer, path: path, kind: .lvm, bytes: bytes)
        device.disk = (try? await BlockDevice.list(path, on: node))?.first?.identity
        if let content, !mayWipe {
            let disk: String = device.disk.map { " on \($0)" } ?? ""
            throw GD2Error(
                .conflict,
                "the disk is not empty (found \(content)\(disk)); to erase it, add --wipe \(path)")
        }
        if !isPlan {
            let pool = try await pools.prepare(path, bytes: bytes, group: group)
            (device.group, device.bytes) = (pool.group, pool.bytes)
        }
        return Outcome(device: device, content: content)
    }

    /// Nil if the disk looks empty: it has no known signature, and begins with a MiB of zeros.
    func content(_ node: any NodeTools, within deadline: Duration = ClientRun.defaultDeadline)
        async throws(GD2Error) -> String?
    {
        let found = try await node.runChecked(
            "/sbin/wipefs", ["--noheadings", "--output", "TYPE", path], within: deadline
        ).output
        let types = Set(found.split(whereSeparator: \.isWhitespace))
        guard types.isEmpty else { return types.sorted().joined(separator: ", ") }
        let compared = try await node.runOutside(
            "/usr/bin/cmp", ["-n", "1M", path, "/dev/zero"], within: deadline)
        // cmp(1) exits with 1 for a difference, and with 2 for an error.
        guard compared.status == 0 || compared.status == 1 else {
            throw GD2Error(
                .unavailable,
                "cannot read the disk (\(compared.transcript)); check the kernel log on the node")
        }
        return compared.status == 0 ? nil : "unrecognized data"
    }

    private func directory(_ node: any NodeTools) async throws(GD2Error) -> Outcome {
        guard let state = await DirectoryFacts.of(path + "/.") else {
            throw GD2Error(
                .invalid, "no such directory; specify an existing directory or a disk under /dev")
        }
        let system = try await DirectoryFileSystem(of: path, node)
        for other in others where other.kind != .lvm {
            guard (try? await DirectoryFileSystem(of: other.path, node))?.number == system.number
            else {
                continue
            }
            throw GD2Error(
                .conflict,
                "the directory is on the same file system as \(other.path), "
                    + "which has already been added as a device")
        }
        if let owner = await DirectoryFacts.otherOwner(of: path),
            others.contains(where: { $0.path == owner })
        {
            throw GD2Error(
                .conflict,
                "the directory holds the disk of device \(owner); mount the disk at \(owner) again")
        }
        if let brick = await node.brickPaths().first(where: { (path + "/").hasPrefix("\($0)/") }) {
            throw GD2Error(.conflict, "the directory is inside brick \(brick)")
        }
        let kind = try chosenKind(on: system)
        if kind == .zfs { try await requireOwnPool(node) }
        try checkSize(state.free)
        if !isPlan {
            if kind == .btrfs {
                try await Btrfs(on: node).enableQuotas(at: path)
            }
            let script = #"printf %s "$0" >"$1" && sync "$1""#
            try await node.output(
                of: "/bin/sh", ["-c", script, path, "\(path)/\(DirectoryFacts.mark)"])
        }
        // Leave 5% for file system overhead.
        return Outcome(
            device: Device(peer: node.peer, path: path, kind: kind, bytes: state.free / 20 * 19))
    }

    /// Datasets share their pool's free space, so two devices in one pool would count it twice.
    private func requireOwnPool(_ node: any NodeTools) async throws(GD2Error) {
        let datasets = DatasetProvider(node: node)
        let pool = try await datasets.device(path).pool.name
        for other in others where other.kind == .zfs {
            // This pool is available, so a device that cannot be queried is in another pool.
            guard (try? await datasets.device(other.path))?.pool.name == pool else { continue }
            throw GD2Error(
                .conflict,
                "the dataset is in the same ZFS pool as \(other.path), "
                    + "which has already been added as a device")
        }
    }

    private func chosenKind(on system: DirectoryFileSystem) throws(GD2Error) -> Device.Kind {
        let hasProjects = system.type == "xfs" && system.hasProjectQuota
        let isDataset = BrickDisk.isZFS(mountType: system.type) && system.mount == path
        var best: Device.Kind = system.type == "btrfs" ? .btrfs : hasProjects ? .xfs : .loop
        if isDataset, allowsZFS == true { best = .zfs }
        switch kind ?? best {
        case best: return best
        case .loop: return .loop
        case .lvm: throw GD2Error(.invalid, "the lvm provisioner requires a disk under /dev")
        case .btrfs: throw GD2Error(.invalid, "the file system is \(system.type), not btrfs")
        case .xfs:
            throw GD2Error(
                .invalid, "the xfs provisioner requires an XFS file system mounted with prjquota")
        case .zfs: throw GD2Error(.invalid, "the directory is not the mount point of a ZFS dataset")
        }
    }

    private func checkSize(_ bytes: UInt64) throws(GD2Error) {
        guard bytes < Self.bytesMin else { return }
        throw GD2Error(
            .invalid,
            "not enough space (\(ByteSize.text(bytes)) available, \(ByteSize.text(Self.bytesMin)) "
                + "needed)"
        )
    }
}
