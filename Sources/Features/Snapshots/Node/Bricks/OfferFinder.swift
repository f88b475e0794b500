import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel

struct OfferFinder {
    /// The paths of all bricks on this node.
    let paths: [BrickPath]
    let node: any NodeTools
    /// Whether the bricks may not exist yet. On btrfs, they would be created as subvolumes.
    var isPlan = false
    var reports = GroupReports()

    private enum Place {
        case missing
        case btrfs(problem: String?)
        case lvm(DeviceNumber, group: String, BrickDisk.Mount, neighbour: BrickPath?)
        case zfs(BrickDisk.Mount, neighbour: BrickPath?)
        case other
    }

    /// Returns the offers, keyed by brick index.
    func offers(for bricks: [Brick]) async throws(GD2Error) -> [Int: SnapshotSupport] {
        let places = try await onDisk { () throws(GD2Error) in bricks.map { place(of: $0) } }
        var volumes: [LogicalVolume] = []
        var groups: Set<String> = []
        for case .lvm(_, let group, _, _) in places where groups.insert(group).inserted {
            volumes += try await reports.volumes(of: group, on: node).values
        }
        var offers: [Int: SnapshotSupport] = [:]
        for (brick, place) in zip(bricks, places) {
            offers[brick.index] = try await offer(for: brick, at: place, volumes)
        }
        return offers
    }

    private func offer(
        for brick: Brick, at place: Place, _ volumes: [LogicalVolume]
    ) async throws(GD2Error) -> SnapshotSupport {
        switch place {
        case .missing: return SnapshotSupport(problem: "\(brick.path) does not exist")
        case .btrfs(let problem): return SnapshotSupport(problem: problem)
        case .other: return Self.unfit(brick)
        case .zfs(let mount, let neighbour):
            // A device gives each brick a dataset of its own.
            if isPlan, brick.space != nil { return SnapshotSupport() }
            return try await offer(for: brick, onZFS: mount, neighbour: neighbour)
        case .lvm(let device, _, let mount, let neighbour):
            guard let volume = volumes.first(where: { $0.device == device }),
                let poolName = volume.pool
            else { return Self.unfit(brick) }
            let disk = BrickDisk(group: volume.group, volume: volume.name, mount: mount)
            let problem = neighbour.map {
                "\(brick.path) shares the thin volume \(disk.name) with brick \($0), "
                    + "so restoring a snapshot would roll back both bricks"
            }
            let pool = volumes.first { $0.group == volume.group && $0.name == poolName }
            var offer = SnapshotSupport(
                problem: problem, disk: disk, pool: "\(volume.group)/\(poolName)",
                poolUse: pool?.usedPercent)
            offer.poolGrowth = pool.flatMap { PoolGrowth(of: $0) }
            return offer
        }
    }

    /// A restore renames the dataset and mounts a clone in its place.
    private func offer(for brick: Brick, onZFS mount: BrickDisk.Mount, neighbour: BrickPath?)
        async throws(GD2Error) -> SnapshotSupport
    {
        let (dataset, hasChildren) = try await ZFSDataset.containing(mount.directory, on: node)
        let cause: String? =
            if dataset.name == dataset.pool {
                "is the root of its pool"
            } else if hasChildren {
                "has child datasets"
            } else if dataset.mountPoint != mount.directory {
                "is not configured with mountpoint=\(mount.directory) and canmount=on"
            } else {
                neighbour.map { "also holds brick \($0)" }
            }
        if let cause {
            return SnapshotSupport(
                problem: "\(brick.path) does not support snapshots, "
                    + "because its ZFS dataset \(dataset.name) \(cause)")
        }
        let volume = String(dataset.name.dropFirst(dataset.pool.count + 1))
        return SnapshotSupport(disk: BrickDisk(group: dataset.pool, volume: volume, mount: mount))
    }

    private static func unfit(_ brick: Brick) -> SnapshotSupport {
        SnapshotSupport(
            problem: "\(brick.path) is not on btrfs, ZFS or an LVM thin volume; "
                + "snapshots require one of these")
    }

    private func place(of brick: Brick) -> Place {
        var path = "\(brick.path)"
        while isPlan, DeviceNumber(of: path) == nil, let slash = path.lastIndex(of: "/") {
            path = slash == path.startIndex ? "/" : String(path[..<slash])
        }
        guard let device = DeviceNumber(of: path) else { return .missing }
        if Subvolume.isPossible(at: path) {
            let isThere = path == "\(brick.path)"
            return .btrfs(problem: isThere ? SubvolumeCopy.problem(of: brick.path) : nil)
        }
        guard let mount = BrickDisk.Mount(at: device.mountDirectory(above: path)),
            mount.directory != "/"
        else { return .other }
        let group = device.volumeGroup
        guard group != nil || BrickDisk.isZFS(mountType: mount.type) else { return .other }
        let neighbour = paths.first { $0 != brick.path && DeviceNumber(of: "\($0)") == device }
        guard let group else { return .zfs(mount, neighbour: neighbour) }
        return .lvm(device, group: group, mount, neighbour: neighbour)
    }
}
