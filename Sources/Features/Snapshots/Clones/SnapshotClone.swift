import Feature
import GD2Error
import GlusterModel
import SnapshotsAPI
import Transaction

/// A new volume with the files of a snapshot.
struct SnapshotClone {
    var volume: Volume
    let input: CloneStep
    private let core: any VolumeCore

    init(
        _ wish: SnapCloneReq, of snapshot: Snapshot, _ name: VolumeName, _ core: any VolumeCore
    ) async throws(GD2Error) {
        self.core = core
        let own = try Snapshot.name(wish.name, of: "volume")
        guard try await core.volumes().allSatisfy({ $0.name != own }) else {
            throw GD2Error(.conflict, "volume \(own) already exists: use another name")
        }
        let peers = try await core.allPeers()
        if let lost = snapshot.topology.bricks.first(where: { !peers.contains($0.peer) }) {
            throw GD2Error(
                .conflict,
                "snapshot \(name) cannot be cloned: the node of its brick \(lost.path) has left "
                    + "the cluster")
        }
        var generator = SystemRandomNumberGenerator()
        volume = try Self.volume(own, VolumeID(using: &generator), of: snapshot)
        input = CloneStep(
            copies: snapshot.topology.bricks.reduce(into: [:]) { copies, brick in
                copies[brick.index] = brick.copyPath(
                    of: snapshot.id, on: snapshot.disks?[brick.index])
            }, former: snapshot.head.volfileName)
    }

    private static func volume(
        _ name: VolumeName, _ id: VolumeID, of snapshot: Snapshot
    ) throws(GD2Error) -> Volume {
        var head = VolumeHead(
            id: id, name: name, state: .created, generation: 1,
            bricksCount: snapshot.topology.bricks.count, digest: "")
        head.metadata = snapshot.head.metadata
        // Pending heals name bricks by their indices.
        head.nextIndex = snapshot.head.nextIndex
        var topology = snapshot.topology
        var generator = SystemRandomNumberGenerator()
        for place in topology.bricks.indices {
            let brick = topology.bricks[place]
            let path = clonePath(of: brick, name, id, on: snapshot.disks?[brick.index])
            do { topology.bricks[place].path = try BrickPath(validating: path) } catch {
                throw GD2Error(.invalid, "volume \(name) cannot have brick \(path): \(error)")
            }
            topology.bricks[place].id = BrickID(using: &generator)
        }
        var volume = Volume(head: head, topology: topology, options: kept(snapshot.options))
        volume.takeQuotaNotes(of: snapshot.volume)
        return volume
    }

    /// Beside the brick on btrfs, and on a disk of its own on LVM.
    private static func clonePath(
        of brick: Brick, _ name: VolumeName, _ id: VolumeID, on disk: ThinDisk?
    ) -> String {
        let path = "\(brick.path)"
        guard let disk else {
            let parent = path[..<(path.lastIndex(of: "/") ?? path.startIndex)]
            return "\(parent)/\(name)-\(brick.index)"
        }
        let clone = CloneDisk(group: disk.group, volume: ThinCopy.name(of: brick, id))
        return clone.folder + path.dropFirst(disk.mount.folder.utf8.count)
    }

    /// Without those of features that keep more than options: quota its limits, and geo-replication
    /// its sessions.
    private static func kept(_ options: [String: String]) -> [String: String] {
        let lost = ["features.quota", "features.inode-quota", "geo-replication.", "changelog."]
        return options.filter { option in !lost.contains { option.key.hasPrefix($0) } }
    }

    func carryOut(for call: RouteCall) async throws(GD2Error) {
        let json: JSONValue
        do { json = try JSONValue(encoding: input) } catch {
            throw GD2Error(.internal, "a step cannot be written: \(error)")
        }
        try await core.adopt(volume, with: .cloneBricks, json, for: call)
    }
}
