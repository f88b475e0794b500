import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Looks into the other site's volume before a session is created, because gsyncd overwrites and
/// deletes whatever is in its way. The volume's key cannot list files, so this mounts the volume,
/// as glusterd does (GlusterFS geo-replication/src/gverify.sh, `secondary_stats`).
enum SecondaryContents {
    struct Target: Hashable, Sendable, Codable {
        var host: String
        var volume: String
    }

    /// Up to three names in the volume's root.
    static let question = NodeQuery<Target, [String]>("geo-replication.contents")
    private static let listing = MountCall<Bool, [String]>("geo-replication.list-root")
    /// `GF_CLIENT_PID_GSYNCD` (GlusterFS libglusterfs/src/glusterfs/common-utils.h).
    static let clientPID = -1

    static let handler = NodeHandler(question) { target, node throws(GD2Error) in
        let remote = try RemoteAddress(user: "root", host: target.host, volume: target.volume)
        var mount = ClientMount(
            volfileID: remote.volume, clientPID: clientPID, logName: "geo-replication-verify",
            options: ["--read-only"])
        mount.server = remote.host
        return try await node.run(listing, true, on: mount)
    }

    static let work = MountedWork(listing) { _, root throws(GD2Error) in
        guard let names = directoryEntries(root) else {
            throw GD2Error(
                .unavailable, "cannot list its files: \(String(cString: strerror(errno)))")
        }
        return Array(userFiles(among: names).sorted().prefix(3))
    }

    /// gsyncd's mounts also see the directory that the self-heal daemon creates.
    static func userFiles(among names: [String]) -> [String] {
        names.filter { $0 != ".trashcan" && !BrickPath.isGlusterMetadata($0) }
    }

    /// Returns whether the volume is known to be empty. Throws if it is not, unless `isForced`.
    static func isEmpty(
        _ remote: RemoteAddress, for volume: Volume, isForced: Bool, _ core: any VolumeCore
    ) async throws(GD2Error) -> Bool {
        let refusal = "cannot copy volume \(volume.name) to \(remote.host)::\(remote.volume)"
        let names: [String]
        do {
            let target = Target(host: remote.host, volume: remote.volume)
            names = try await ask(target, from: volume, core)
        } catch {
            if isForced { return false }
            throw GD2Error(
                .conflict,
                "\(refusal): cannot check that it is empty (\(error.message)); allow this site to "
                    + "mount it, or check it yourself and add --force")
        }
        let examples = names.map(\.debugDescription).joined(separator: ", ")
        guard names.isEmpty || isForced else {
            throw GD2Error(
                .conflict,
                "\(refusal): it has files (\(examples)) that would be "
                    + "overwritten or deleted; use an empty volume, or add --force if it is an "
                    + "earlier copy of \(volume.name)")
        }
        return names.isEmpty
    }

    private static func ask(_ target: Target, from volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> [String]
    {
        guard let peer = volume.topology.bricks.first?.peer,
            let answer = await core.query(question, target, on: [peer])[peer]
        else { throw GD2Error(.unavailable, "no node responded") }
        return try answer.get()
    }
}
