import Disks
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// The node's side of ``SnapshotCalls``.
enum SnapshotHandlers {
    static let all = [offers, places, barrier, status, missing, canEmpty]

    private static let reports = GroupReports()

    private static let offers = NodeHandler(SnapshotCalls.offers) { id, node throws(GD2Error) in
        guard let volume = await node.volume(id) else {
            throw GD2Error(
                .unavailable, "the node has not received the volume's configuration yet; try again")
        }
        let online = await node.onlineBricks(of: volume)
        let bricks = volume.bricks(of: node.peer)
        var offers = try await OfferFinder(
            paths: await node.brickPaths(), node: node, reports: reports
        ).offers(for: bricks)
        for brick in bricks where volume.head.state == .started {
            if offers[brick.index]?.problem == nil, !online.contains(brick.index) {
                offers[brick.index]?.problem = "\(brick.path) is offline"
            }
        }
        for brick in bricks {
            offers[brick.index]?.isHealed = try await onDisk { () throws(GD2Error) in
                isHealed(brick.path)
            }
        }
        return offers
    }

    private static let places = NodeHandler(SnapshotCalls.places) { bricks, node throws(GD2Error) in
        var finder = OfferFinder(
            paths: await node.brickPaths() + bricks.map(\.path), node: node)
        finder.isPlan = true
        return try await finder.offers(for: bricks)
    }

    private static let barrier = NodeHandler(SnapshotCalls.barrier) { spec, node throws(GD2Error) in
        let volume = try await node.knownVolume(spec.volume)
        let online = await node.onlineBricks(of: volume)
        var failures: [String] = []
        for brick in volume.bricks(of: node.peer) where online.contains(brick.index) {
            do throws(GD2Error) {
                if spec.isUp, spec.isExclusive != true {
                    try await Barrier.raise(brick, of: volume, node)
                } else {
                    try await Barrier.set(spec.isUp, brick, of: volume, node)
                }
            } catch {
                if error.code == .conflict, spec.isExclusive == true { return false }
                let why =
                    error.code == .conflict && !spec.isUp
                    ? "writes were not paused for the whole snapshot (the write barrier "
                        + "was not enabled, or has timed out)" : error.message
                failures.append("\(brick.path): \(why)")
            }
        }
        guard failures.isEmpty else { throw GD2Error(.conflict, failures.joined(separator: ", ")) }
        return true
    }

    private static let status = NodeHandler(SnapshotCalls.status) {
        query, node throws(GD2Error) in
        let snapshot = query.snapshot
        let bricks = snapshot.volume.bricks(of: node.peer)
        var (disks, served, processes) = ([LogicalVolume](), [Brick](), [NodeProcess]())
        for group in Set(
            bricks.compactMap { snapshot.disks?[$0.index] }.filter { !$0.isZFS }.map(\.group))
        {
            disks += try await VolumeGroup(group, on: node).volumes().values
        }
        if let id = query.serving, let volume = await node.volume(id) {
            (served, processes) = await (volume.bricks(of: node.peer), node.processes(of: volume))
        }
        let name = { (brick: Brick) in
            brick.copyName(of: snapshot.id, on: snapshot.disks?[brick.index])
        }
        let datasets = try await DatasetCopy.existing(bricks.map(name), node)
        return bricks.reduce(into: [:]) { all, brick in
            let path = name(brick)
            let copy = disks.first { "/dev/\($0.group)/\($0.name)" == path }
            let clone = served.first { $0.index == brick.index }?.path
            let active = disks.first { $0.name == clone.flatMap(CloneDisk.init(of:))?.volume }
            all[brick.index] = CopyStatus(
                isThere: copy != nil || datasets.contains(path)
                    || logged("access", path, access(path, F_OK)) == 0,
                pid: processes.first { $0.role == clone.map(NodeProcess.Role.brick) }?.pid,
                disk: copy.map {
                    SnapDisk(
                        group: $0.group, pool: $0.pool ?? "", size: "\($0.bytes)",
                        dataPercent: active?.usedPercent)
                })
        }
    }

    private static let missing = NodeHandler(SnapshotCalls.missing) {
        paths, node throws(GD2Error) in
        var devices = Set(paths.filter { $0.hasPrefix("/dev/") })
        // An inactive volume has no device file.
        for name in Set(devices.compactMap { $0.split(separator: "/").dropFirst().first }) {
            let group = VolumeGroup(String(name), on: node)
            let volumes = try await reports.volumes(of: group.name, on: node)
            devices.subtract(volumes.keys.map(group.device))
        }
        let directories = try await onDisk { () throws(GD2Error) -> [String] in
            var gone: [String] = []
            for path in paths where path.hasPrefix("/") && !path.hasPrefix("/dev/") {
                if try !pathExists(path) { gone.append(path) }
            }
            return gone
        }
        let datasets = Set(paths.filter { DatasetCopy.parts(of: $0) != nil })
            .subtracting(try await DatasetCopy.existing(paths, node))
        return devices.union(directories).union(datasets)
    }

    private static let canEmpty = NodeHandler(SnapshotCalls.canEmpty) {
        query, node throws(GD2Error) in
        for brick in try await node.knownVolume(query.volume).bricks(of: node.peer)
        where query.indices.contains(brick.index) {
            try await onDisk { () throws(GD2Error) in
                try EmptiedBrick.validate("\(brick.path)", query.volume)
            }
        }
        return true
    }

    /// The index has one entry for each file that needs a heal, and a base file whose name begins
    /// with `xattrop-` (GlusterFS xlators/features/index/src/index.c).
    /// An unreadable brick does not count as healed.
    private static func isHealed(_ brick: BrickPath) -> Bool {
        guard (try? pathExists(brick.unfilledFile)) == false,
            !Xattrs("\(brick)").has(BrickPath.emptyAttribute), errno == ENODATA
        else { return false }
        guard let index = DirectoryReader("\(brick)/.glusterfs/indices/xattrop") else {
            return errno == ENOENT
        }
        // The index can be huge, so the first file ends the search.
        let ignored = Array(".x".utf8)
        return index.allSatisfy { ignored.contains($0.name.first ?? 0) } && !index.hasFailed()
    }
}
