import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// The state of a volume's root directory on each brick, read directly from the disks.
struct RootSurvey {
    struct Root: Hashable, Sendable, Codable {
        /// Nil if the root has no layout.
        var hasRange: Bool?
        var modeAndOwner: [UInt32]
        var hasInvalidTime = false
        var isWritable = true
    }

    struct Bricks: Sendable, Codable {
        var volume: VolumeID
        var ids: Set<BrickID>
    }

    /// The readable roots, by brick index.
    var roots: [Int: Root] = [:]
    /// The nodes whose version of gd2 does not support the query.
    var olderNodes: Set<PeerID> = []

    private static let diskWait = TimeAmount.seconds(5)
    static let query = NodeQuery<Bricks, [Int: Root]>("layout.survey")
    static let handler = NodeHandler(query) { bricks, node throws(GD2Error) in
        try await visit(bricks, node, root)
    }

    init(of volume: Volume, _ core: any VolumeCore) async {
        let bricks = volume.topology.bricks
        let request = Bricks(volume: volume.id, ids: Set(bricks.map(\.id)))
        for (peer, result) in await core.query(Self.query, request, on: Set(bricks.map(\.peer))) {
            switch result {
            case .success(let part): roots.merge(part) { $1 }
            case .failure(let error): if error.code == .conflict { olderNodes.insert(peer) }
            }
        }
    }

    /// An AFR merge requires all replicas and writes to all of them, so one readable replica is
    /// enough to detect an invalid timestamp (``RootTime``).
    var hasInvalidTime: Bool { roots.values.contains(where: \.hasInvalidTime) }

    static func visit<Value: Sendable>(
        _ wanted: Bricks, _ node: any NodeTools, _ body: @escaping @Sendable (Brick) -> Value?
    ) async throws(GD2Error) -> [Int: Value] {
        let bricks = try await node.knownVolume(wanted.volume).bricks(of: node.peer)
            .filter { wanted.ids.contains($0.id) }
        return try await onDisk { bricks.reduce(into: [Int: Value]()) { $0[$1.index] = body($1) } }
    }

    static func onDisk<Value: Sendable>(_ body: @escaping @Sendable () -> Value)
        async throws(GD2Error) -> Value
    {
        guard let value = await blocking(within: diskWait, body) else {
            throw GD2Error(.timedOut, "a disk is not responding")
        }
        return value
    }

    /// Nil if the brick is unreadable.
    @Sendable static func root(of brick: Brick) -> Root? {
        let path = "\(brick.path)"
        var status = stat()
        guard Xattrs(path).has("trusted.glusterfs.volume-id"), stat(path, &status) == 0
        else { return nil }
        let layout = Xattrs(path).read(RootLayout.attribute, atMost: RootLayout.emptyRange.count)
        guard layout != nil || errno == ENODATA else { return nil }
        return Root(
            hasRange: layout?.dropFirst(8).contains { $0 != 0 },
            modeAndOwner: [status.st_mode, status.st_uid, status.st_gid],
            hasInvalidTime: RootTime.isInvalid(on: path), isWritable: access(path, W_OK) == 0)
    }
}
