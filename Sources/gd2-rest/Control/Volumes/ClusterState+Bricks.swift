import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreMirror

/// Looks up the bricks that a request names, and names bricks in messages.
extension ClusterState {
    func place(of brick: Brick) -> String {
        let peer = peers[brick.peer]
        return "\(peer?.name ?? brick.peer.description):\(brick.path)"
    }

    /// Returns the volume's brick at `host` and `path`.
    func brick(_ host: String, _ path: String, of volume: Volume) throws -> Brick {
        let peer = self.peer(named: host)
        let wanted = try? BrickPath(validating: path)
        let found = volume.topology.bricks.first { $0.peer == peer?.id && $0.path == wanted }
        if let found { return found }
        let bricks = volume.topology.bricks.map { place(of: $0) }.joined(separator: ", ")
        throw GD2Error(
            .notFound,
            "\(peer?.name ?? host):\(path) is not a brick of volume \(volume.name); its bricks "
                + "are \(bricks)")
    }

    /// Returns the brick to replace, which may be the thin arbiter.
    func oldBrick(_ request: ReplaceBrickReq, of volume: Volume) throws -> Brick {
        if let arbiter = volume.topology.thinArbiter?.brick,
            arbiter.peer == self.peer(named: request.oldPeer)?.id,
            arbiter.path == (try? BrickPath(validating: request.oldPath))
        {
            return arbiter
        }
        return try brick(request.oldPeer, request.oldPath, of: volume)
    }

    func brick(_ request: BrickReq) throws -> VolumeSpec.RequestedBrick {
        guard let peer = self.peer(named: request.peerid) else {
            let known = peers.values.map(\.name).sorted().joined(separator: ", ")
            throw GD2Error(
                .invalid, "\(request.peerid) is not a node of this cluster; known nodes: \(known)")
        }
        let path = try validating { () throws(BrickPathError) in
            try BrickPath(validating: request.path)
        }
        return VolumeSpec.RequestedBrick(peer: peer.id, path: path)
    }

    /// Describes a new brick by its device, because the real change picks a different path.
    func making(_ brick: Brick) -> PendingChange {
        let node = peers[brick.peer]?.name ?? "\(brick.peer)"
        let device = "\(node):\(brick.space?.device ?? "")"
        return PendingChange(
            .prepare, "device/\(device)",
            "\(brick.isArbiter ? "an arbiter" : "a brick") of "
                + "\(ByteSize.text(brick.space?.bytes ?? 0)) would be created on \(device)")
    }
}

extension Brick {
    /// Describes what happens to the brick's files when it leaves its volume.
    var fate: String {
        space == nil ? "its files would remain on disk" : "its files would be deleted"
    }
}
