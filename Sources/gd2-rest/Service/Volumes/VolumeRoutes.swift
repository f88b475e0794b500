import BrickAPI
import GD2Error
import GlusterModel
import Hummingbird
import PmapAPI
import RESTAPI
import StoreMirror

/// The routes of volumes; their options have their own (``OptionRoutes``).
struct VolumeRoutes: Sendable {
    let changes: VolumeChanges
    let bricks: NodeBricks
    let pmap: PmapClient
    let jobs: JobShapes
    let checkRemoval: VolumeChanges.RemovalCheck
    let checkDeletion: VolumeChanges.DeletionCheck
    let describe: VolumeChanges.Description
    private let encoded = EncodedVolumes()

    init(
        changes: VolumeChanges, bricks: NodeBricks, pmap: PmapClient, jobs: JobShapes,
        checkRemoval: @escaping VolumeChanges.RemovalCheck,
        checkDeletion: @escaping VolumeChanges.DeletionCheck,
        describe: @escaping VolumeChanges.Description
    ) {
        self.changes = changes
        self.bricks = bricks
        self.pmap = pmap
        self.jobs = jobs
        self.checkRemoval = checkRemoval
        self.checkDeletion = checkDeletion
        self.describe = describe
    }

    var listed: [ListedRoute] { reads + writes + resets }

    private var reads: [ListedRoute] {
        [
            ListedRoute(
                name: "VolumeList", method: .get, path: "/v1/volumes", response: [VolumeInfo].self,
                query: [.text("key"), .text("value")] + Page.parameters,
                waits: false
            ) { request, context in
                let (key, value) = (request.query("key"), request.query("value"))
                return try encoded.list(changes.current(), Page(request)) {
                    $0.head.snapshot == nil && $0.head.metadata.matches(key: key, value: value)
                        && context.caller.grant.covers("\($0.name)")
                }
            },
            ListedRoute(
                name: "VolumeInfo", method: .get, path: "/v1/volumes/{volume}",
                response: VolumeInfo.self, waits: false
            ) { _, context in
                let (volume, state) = try volume(context)
                return try encoded.info(volume, in: state)
            },
            .get("VolumeBricksStatus", "/v1/volumes/{volume}/bricks") { _, context in
                let (volume, state) = try volume(context)
                let states = await bricks.states(of: volume, state)
                return VolumeShapes(state: state).bricks(volume, states)
            },
            .get("VolumeClients", "/v1/volumes/{volume}/clients") { _, context in
                var clients: [VolfileClient] = []
                for name in try volume(context).0.allNames {
                    clients += try await pmap.clients(of: "\(name)")
                }
                return clients.map(ClientInfo.init).sorted {
                    ($0.address, $0.volfile) < ($1.address, $1.volfile)
                }
            },
            .get("VolumeStatus", "/v1/volumes/{volume}/status") { _, context in
                let (volume, state) = try volume(context)
                return await status(of: volume, state)
            },
        ]
    }

    private func volume(_ context: RESTContext) throws -> (Volume, ClusterState) {
        let state = try changes.current()
        return (try changes.volume(context.parameters.require("volume"), in: state), state)
    }

    /// The thin arbiter is in no set.
    static func sets(_ volume: Volume, _ bricks: [BrickStatus]) -> [SetStatus] {
        let size = volume.topology.layout.bricksCount
        let needed = WriteQuorum(of: volume)?.bricks ?? 1
        return stride(from: 0, to: volume.topology.bricks.count, by: size).map { start in
            let set = bricks[start..<min(start + size, bricks.count)]
            return SetStatus(
                bricks: set.count, online: set.count { $0.online == true },
                unknown: set.count { $0.online == nil },
                needed: volume.raisedQuorum(
                    of: volume.topology.bricks.dropFirst(start).prefix(size))
                    ?? needed)
        }
    }

    private func status(of volume: Volume, _ state: ClusterState) async -> VolumeStatus {
        let shapes = VolumeShapes(state: state)
        let states = await bricks.states(of: volume, state)
        let bricks = shapes.bricks(volume, states)
        let isOnline = volume.head.state == .started && bricks.contains { $0.online == true }
        var status = VolumeStatus(
            info: shapes.info(volume), online: isOnline, size: Self.size(volume, bricks))
        status.bricks = bricks
        if volume.head.state == .started { status.sets = Self.sets(volume, bricks) }
        status.missingNodes = states.missing.values.sorted {
            ($0.name, $0.peerID) < ($1.name, $1.peerID)
        }
        return status
    }

    /// What fits into the volume: of each set, what its smallest brick has.
    private static func size(_ volume: Volume, _ bricks: [BrickStatus]) -> SizeInfo {
        let layout = volume.topology.layout
        var size = SizeInfo()
        let count = volume.topology.bricks.count
        for start in stride(from: 0, to: count, by: layout.bricksCount) {
            let set = zip(bricks, volume.topology.bricks).dropFirst(start)
                .prefix(layout.bricksCount).filter { !$0.1.isArbiter }.compactMap(\.0.size)
            let factor = layout.sizeFactor
            size.capacity += (set.map(\.capacity).min() ?? 0) * factor
            size.free += (set.map(\.free).min() ?? 0) * factor
            size.used += (set.map(\.used).max() ?? 0) * factor
        }
        return size
    }
}
