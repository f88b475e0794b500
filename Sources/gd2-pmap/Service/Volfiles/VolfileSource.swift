import Feature
import GlusterModel
import StoreAPI
import StoreMirror
import Volgen
import VolumeOptions

/// The input for rendering a volfile.
enum VolfileSource {
    case role(VolfileRole, Volume)
    /// A daemon for one volume, or for all volumes on the node.
    case daemon(any ManagedDaemon, [Volume])

    /// Brick and daemon volfiles contain credentials, so only root on this node gets them.
    static func find(
        _ id: VolfileID, _ isTrusted: Bool, _ cluster: ClusterState, _ daemons: [any ManagedDaemon]
    ) -> Self? {
        switch id {
        case .client(let name):
            guard let volume = cluster.volume(everNamed: name) else { return nil }
            let origin = volume.head.snapshot.flatMap { cluster.volumes[$0.origin] } ?? volume
            return isTrusted || !origin.isSharedStorage ? .role(.client, volume) : nil
        case .daemon(let kind, let name):
            guard isTrusted, let daemon = daemons.first(where: { $0.kind == kind }) else {
                return nil
            }
            guard daemon.scope == .volume else {
                return name.isEmpty ? .daemon(daemon, served(by: daemon, cluster)) : nil
            }
            guard let volume = cluster.volume(everNamed: name), let peer = cluster.identity?.peer,
                daemon.isWanted(by: volume, on: peer)
            else { return nil }
            return .daemon(daemon, [volume])
        case .brick(let name, let rest, _):
            guard isTrusted, let volume = cluster.volume(everNamed: name) else { return nil }
            if let group = id.group { return shared(rest, in: group, of: volume, cluster) }
            return Self.brick(rest, of: volume, cluster).map { brick in
                let isThin = volume.topology.thinArbiter?.brick == brick
                return .role(isThin ? .thinArbiter : .brick(index: brick.index), volume)
            }
        case .brickClient(let name, let index):
            guard isTrusted, let volume = cluster.volume(everNamed: name),
                volume.topology.bricks.contains(where: { $0.index == index })
            else { return nil }
            return .role(.quotaCrawl(index: index), volume)
        case .unknown: return nil
        }
    }

    /// Returns the source for a thin client if `key` is its volfile ID, or nil if gfproxy is off.
    func forClient(of key: String) -> Self? {
        guard key.hasPrefix(VolfileID.thinClientPrefix), case .role(.client, let volume) = self
        else { return self }
        return volume.options["config.gfproxyd"] == "on" ? .role(.gfproxyClient, volume) : nil
    }

    /// The volumes of a daemon that serves the whole node.
    private static func served(by daemon: any ManagedDaemon, _ cluster: ClusterState) -> [Volume] {
        guard let peer = cluster.identity?.peer else { return [] }
        return cluster.volumes.values.filter { volume in
            volume.head.state == .started && !volume.bricks(of: peer).isEmpty
                && daemon.isWanted(by: volume, on: peer)
        }.sorted { $0.name < $1.name }
    }

    /// Finds the local brick for `rest`, which is HOST.DASHED-PATH. A running brick keeps the host
    /// name that it started with, even if this node was renamed. Both parts may contain dots.
    private static func brick(
        _ rest: String, of volume: Volume, _ cluster: ClusterState
    ) -> Brick? {
        guard let peer = cluster.identity?.peer else { return nil }
        let bricks = volume.allBricks(of: peer)
        if let host = cluster.peers[peer]?.addresses.first,
            let brick = bricks.first(where: { rest == "\(host).\($0.path.dashed)" })
        {
            return brick
        }
        return bricks.filter { rest.hasSuffix("." + $0.path.dashed) }
            .max { $0.path.dashed.utf8.count < $1.path.dashed.utf8.count }
    }

    /// A shared process refetches the volfiles of all its bricks whenever one changes, and keeps
    /// the old one if a request fails. It must not get a volfile that would affect its other
    /// bricks. It must not get one for a brick that it is detaching either, or it would build a
    /// second graph (glusterfsd-mgmt.c, `mgmt_getspec_cbk`).
    private static func shared(
        _ rest: String, in group: ProcessGroup, of volume: Volume, _ cluster: ClusterState
    ) -> Self? {
        guard group == ProcessGroup(of: volume), let peer = cluster.identity?.peer,
            let brick = volume.bricks(of: peer).first(where: {
                rest == "\(group).\($0.path.dashed)"
            }), volume.isUp(brick)
        else { return nil }
        return .role(.brick(index: brick.index), volume)
    }
}
