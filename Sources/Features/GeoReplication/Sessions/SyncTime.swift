import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// gsyncd keeps its position on each brick under the IDs of both volumes, so the position outlives
/// the session. A new session would resume there and skip all older files.
enum SyncTime {
    struct Reset: Hashable, Sendable, Codable {
        var volume: VolumeID
        var remote: VolumeID
        /// Nil from older nodes.
        var session: Session?
    }

    private static let question = NodeAction<Reset, Bool>("geo-replication.reset-sync-time")

    /// A zero time makes gsyncd compare all files (GlusterFS
    /// geo-replication/syncdaemon/subcmds.py, `subcmd_delete`).
    static let handler = NodeHandler(question) { reset, node throws(GD2Error) in
        let prefix = "trusted.glusterfs.\(reset.volume).\(reset.remote)"
        let volume = try await node.knownVolume(reset.volume)
        for brick in volume.bricks(of: node.peer) {
            let root = "\(brick.path)"
            let (xattrs, zero) = (Xattrs(root), [UInt8](repeating: 0, count: 8))
            guard xattrs.set(prefix + ".stime", to: zero, mode: .replace) || errno == ENODATA,
                xattrs.remove(prefix + ".entry_stime") || errno == ENODATA
            else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.unavailable, "cannot write to brick \(root): \(cause)")
            }
            // An earlier session's status file would show the new session as up to date.
            guard let session = reset.session else { continue }
            let status = SessionFiles(volume, node.folders).status(of: session, brick)
            guard unlink(status) == 0 || errno == ENOENT else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.unavailable, "cannot delete \(status): \(cause)")
            }
        }
        return true
    }

    static func reset(of session: Session, on volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let remote = VolumeID(session.volumeID) else { return }
        let answers = await core.perform(
            question, Reset(volume: volume.id, remote: remote, session: session),
            on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(answers, or: "cannot reset the sync time of volume \(volume.name)")
    }
}
