import GD2Error
import GlusterModel
import PmapAPI
import RESTAPI
import StoreMirror

/// The routes that read volumes. ``OptionRoutes`` serves their options.
struct VolumeRoutes: Sendable {
    let cluster: ClusterAccess
    let bricks: NodeBricks
    let pmap: PmapClient
    private let encoded = EncodedVolumes()

    var listed: [RouteHandler] {
        [
            .reply(API.volumeList, waits: false) { call in
                let (key, value) = (call.query["key"], call.query["value"])
                if try call.flag("complete") { try refuseHiddenByRename(call) }
                return try encoded.list(cluster.current(), Page(call)) {
                    $0.head.snapshot == nil && $0.head.metadata.matches(key: key, value: value)
                        && call.caller.grant.covers("\($0.name)")
                }
            },
            .reply(API.volumeInfo, waits: false) { call in
                let (volume, state) = try volume(call)
                return try encoded.info(volume, in: state)
            },
            .read(API.volumeBricksStatus) { call in
                let (volume, state) = try volume(call)
                let states = await bricks.states(of: volume, state)
                return VolumePresenter(state: state).bricks(volume, states)
            },
            .read(API.volumeClients) { call in
                var clients: [VolfileClient] = []
                for name in try volume(call).0.allNames {
                    clients += try await pmap.clients(of: "\(name)")
                }
                return clients.map(ClientInfo.init).sorted {
                    ($0.address, $0.volfile) < ($1.address, $1.volfile)
                }
            },
            .read(API.volumeStatus) { call in
                let (volume, state) = try volume(call)
                return await status(of: volume, state)
            },
        ]
    }

    /// A volume plugin must not conclude from a shorter list that its claims are gone.
    private func refuseHiddenByRename(_ call: APICall) throws {
        let grant = call.caller.grant
        for volume in try cluster.current().volumes.values where volume.head.snapshot == nil {
            guard let former = volume.head.formerNames?.first(where: { grant.covers("\($0)") }),
                !grant.covers("\(volume.name)"),
                volume.head.metadata.matches(key: call.query["key"], value: call.query["value"])
            else { continue }
            throw GD2Error(
                .notAllowed,
                "volume \(former) was renamed to \(volume.name), but your role is limited to "
                    + "\(grant.scope); add the new name with glustercli user set, or rename the "
                    + "volume back")
        }
    }

    private func volume(_ call: APICall) throws -> (Volume, ClusterState) {
        let state = try cluster.current()
        return (try cluster.volume(call.volume, in: state), state)
    }

    /// Returns the status of each set. The thin arbiter belongs to no set.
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
        let presenter = VolumePresenter(state: state)
        let states = await bricks.states(of: volume, state)
        let bricks = presenter.bricks(volume, states)
        let isOnline = volume.head.state == .started && bricks.contains { $0.online == true }
        var status = VolumeStatus(
            info: presenter.info(volume), online: isOnline, size: Self.size(volume, bricks))
        status.bricks = bricks
        if volume.head.state == .started { status.sets = Self.sets(volume, bricks) }
        status.missingNodes = states.missing.values.sorted {
            ($0.name, $0.peerID) < ($1.name, $1.peerID)
        }
        return status
    }

    /// Returns the volume's usable size. The smallest brick of each set limits that set.
    private static func size(_ volume: Volume, _ bricks: [BrickStatus]) -> SizeInfo {
        let layout = volume.topology.layout
        var size = SizeInfo()
        let count = volume.topology.bricks.count
        for start in stride(from: 0, to: count, by: layout.bricksCount) {
            let set = zip(bricks, volume.topology.bricks).dropFirst(start)
                .prefix(layout.bricksCount).filter { !$0.1.isArbiter }.compactMap(\.0.size)
                // A brick whose disk is unreadable reports zeros.
                .filter { $0.capacity > 0 }
            let factor = layout.sizeFactor
            size.capacity += (set.map(\.capacity).min() ?? 0) * factor
            size.free += (set.map(\.free).min() ?? 0) * factor
            size.used += (set.map(\.used).max() ?? 0) * factor
        }
        return size
    }
}
