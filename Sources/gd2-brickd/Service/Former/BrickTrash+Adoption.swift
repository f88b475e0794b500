import EventLoops
import Feature
import GD2Error
import GlusterModel
import HostSystem
import NIOCore

extension BrickTrash {
    /// Recreates this node's record of a deleted volume from another node's record. A brick enters
    /// the trash only if its directory has the IDs of that volume and of no other brick.
    func adopt(_ other: FormerVolume, on node: any NodeTools) async throws(GD2Error) {
        guard var definition = other.definition, await former.record(of: other.id) == nil,
            let latest = other.trash.max(by: { $0.since < $1.since })
        else { return }
        definition.peer = node.peer
        var record = FormerVolume(id: other.id, name: other.name)
        (record.definition, record.healNames) = (definition, other.healNames)
        for brick in definition.volume.bricks(of: node.peer) where brick.space != nil {
            guard await !former.isInUse(brick.path) else { continue }
            await attempt("mount", "\(brick.path)") { try await storage.grow(brick, on: node) }
            let isThere: Bool? = await blocking(within: .seconds(Limits.directorySeconds)) {
                let directory = BrickDirectory(path: brick.path)
                let noted: [UInt8] = directory.noted ?? brick.id.bytes
                return directory.isMarked(other.id) && noted == brick.id.bytes
            }
            guard let isThere else { throw GD2Error(.timedOut, "timed out reading \(brick.path)") }
            guard isThere else { continue }
            await attempt("unmount", "\(brick.path)") { try await storage.close(brick, on: node) }
            var entry = FormerVolume.TrashedBrick(brick, since: latest.since)
            entry.keepSeconds = latest.keepSeconds
            record.trash.append(entry)
        }
        if !record.trash.isEmpty { try await former.save(record) }
    }
}
