import Disks
import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import Networks
import StoreAPI
import StoreMirror

/// The node's side of `volume recover`.
struct LabelSearch: Sendable {
    private let cluster: ClusterReader
    private let former: FormerVolumes
    private let hints = LabelHints()
    /// Concurrent searches would mount the same storage twice.
    private let lock = KeyedLock<Bool>()

    init(cluster: ClusterReader, former: FormerVolumes) {
        self.cluster = cluster
        self.former = former
    }

    var handlers: [NodeHandler] {
        [
            NodeHandler(SalvageCalls.groups) { _, node throws(GD2Error) in
                try await Self.groups(node)
            },
            NodeHandler(SalvageCalls.search) { request, node throws(GD2Error) in
                try await lock.run(for: true) { () async throws(GD2Error) -> BrickSearch.Outcome in
                    try await search(request, node)
                }
            },
            NodeHandler(SalvageCalls.label) { path, _ throws(GD2Error) in
                try await Self.read(path) { try $0.label() }
            },
            NodeHandler(SalvageCalls.hints) { _, _ throws(GD2Error) in
                try await hints.find(cluster.current, former: former.summaries)
            },
            NodeHandler(SalvageCalls.hasShards) { bricks, node throws(GD2Error) in
                for brick in bricks where brick.peer == node.peer {
                    let hasShards: Bool = try await Self.read(brick.path) { try $0.hasShards() }
                    if hasShards { return true }
                }
                return false
            },
        ]
    }

    private static func read<Value: Sendable>(
        _ path: BrickPath, _ body: @escaping @Sendable (BrickDirectory) throws -> Value?
    ) async throws(GD2Error) -> Value {
        let result: Value?? = await blocking(within: LabelLimits.diskWait, on: LabelWriter.threads)
        { () -> Value? in try? body(BrickDirectory(path: path)) }
        guard let value = result ?? nil else {
            throw GD2Error(.unavailable, "cannot read \(path); check its disk")
        }
        return value
    }

    /// Includes the administrator's groups that hold clones.
    private static func groups(_ node: any NodeTools) async throws(GD2Error) -> Set<String> {
        try await VolumeGroup.names(selecting: "vg_name=~^gd2- || lv_name=~^gd2-", on: node)
    }

    private func search(_ request: BrickSearch, _ node: any NodeTools) async throws(GD2Error)
        -> BrickSearch.Outcome
    {
        let (state, mounts) = (cluster.current, try MountPoints.current())
        let trash: [BrickPath] = await former.summaries.flatMap(\.trash).map(\.brick.path)
        var storage = LostStorage(node: node, mounts: mounts, used: await node.brickPaths() + trash)
        var roots: [String] = mounts.disks.union(request.directories.map(\.description)).sorted()
        for group in try await Self.groups(node).intersection(request.groups).sorted() {
            roots += await storage.mountVolumes(in: group)
        }
        var (outcome, labels) = (BrickSearch.Outcome(), [BrickPath: BrickLabel]())
        while let root = roots.popLast() {
            let walk = await blocking(within: LabelLimits.searchWait, on: LabelWriter.threads) {
                LabelWalk(root, mounts, limit: LabelLimits.search)
            }
            guard let walk else {
                outcome.problems.append("the disk of \(root) is not responding")
                continue
            }
            outcome.problems += walk.problems
            let isInPlace = walk.labels.values.contains {
                "\($0.brick.path)/".hasPrefix(root + "/")
            }
            if !isInPlace, await storage.unmount(root) {
                outcome.problems += walk.labels.values.map {
                    "brick \($0.brick.path) is at \(root); mount its disk at the old path"
                }
                continue
            }
            labels.merge(walk.labels) { $1 }
            for image in walk.images { roots += await storage.mountImage(at: image) }
        }
        let bricks: [Brick] = labels.filter { $0.key == $0.value.brick.path }.map(\.value.brick)
        for (path, label) in labels.sorted(by: { $0.key.description < $1.key.description }) {
            let peer = node.peer
            var found: LabelledBrick = try await Self.read(path) {
                Self.describe(label, in: $0, on: peer, state, among: bricks)
            }
            if let group = found.group { found.deviceBytes = storage.poolBytes[group] }
            outcome.bricks.append(found)
        }
        let problems: [String] = Set(outcome.problems + storage.problems).sorted()
        outcome.problems = Array(problems.prefix(LabelLimits.problems))
        return outcome
    }

    private static func describe(
        _ label: BrickLabel, in directory: BrickDirectory, on peer: PeerID, _ state: ClusterState,
        among bricks: [Brick]
    ) -> LabelledBrick {
        var found = LabelledBrick(label, on: peer, at: directory.path)
        found.isRetired = directory.isRetired(label.brick.id)
        found.isUnfilled =
            FillMark(directory.path).isSet != false
            || directory.isEmptyReplacement(of: found.volume)
        found.missingNetworks = label.networks.filter { state.networks[$0] == nil }
        if let stored = state.volumes[found.volume], let epoch = state.identity?.epoch {
            found.isAhead = label.isAhead(
                of: stored, in: epoch, revision: state.volumeRevisions[stored.id])
        }
        var system = statvfs()
        guard let space = label.brick.space, found.group == nil, statvfs(space.device, &system) == 0
        else { return found }
        // `device add` takes 95% of the free space, which the bricks have since reduced.
        let unit = UInt64(system.f_frsize)
        let spaces: [BrickSpace] = bricks.compactMap(\.space).filter { $0.device == space.device }
        var bytes = UInt64(system.f_bavail) * unit
        for other in spaces { bytes = min(bytes + other.grossBytes, 1 << 62) }
        // The size of a ZFS dataset excludes its children.
        if space.provisioner != Device.Kind.zfs.rawValue {
            bytes = min(bytes, UInt64(system.f_blocks) * unit)
        }
        found.deviceBytes = bytes / 20 * 19
        return found
    }
}
