import Feature
import GD2Error
import Glibc
import GlusterModel

/// Checks that the secondary volume has enough free space for the primary's files.
enum SecondarySpace {
    struct Target: Hashable, Sendable, Codable {
        /// Nil for a volume of this cluster.
        var host: String?
        var volume: String
    }

    struct Space: Hashable, Sendable, Codable {
        var usedBytes: UInt64
        var freeBytes: UInt64
    }

    private static let question = NodeQuery<Target, Space>("geo-replication.space")
    private static let measuring = MountCall<Bool, Space>("geo-replication.measure")

    static let handler = NodeHandler(question) { target, node throws(GD2Error) in
        let address = try RemoteAddress(
            user: "root", host: target.host ?? "localhost", volume: target.volume)
        var mount = ClientMount(
            volfileID: address.volume, clientPID: SecondaryContents.clientPID,
            logName: "geo-replication-verify", options: ["--read-only"])
        if target.host != nil { mount.server = address.host }
        return try await node.run(measuring, true, on: mount)
    }

    static let work = MountedWork(measuring) { _, root throws(GD2Error) in
        var system = statvfs()
        guard statvfs(root, &system) == 0 else {
            throw GD2Error(
                .unavailable, "cannot read its size: \(String(cString: strerror(errno)))")
        }
        let unit = UInt64(system.f_frsize)
        let used = system.f_blocks - min(system.f_bfree, system.f_blocks)
        return Space(usedBytes: UInt64(used) * unit, freeBytes: UInt64(system.f_bavail) * unit)
    }

    static func check(_ remote: RemoteAddress, for volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let primary = try await core.sendToAny(
            question, Target(volume: "\(volume.name)"), of: volume)
        let secondary = try await core.sendToAny(
            question, Target(host: remote.host, volume: remote.volume), of: volume)
        guard secondary.freeBytes < primary.usedBytes else { return }
        throw GD2Error(
            .conflict,
            "cannot copy volume \(volume.name) to \(remote.host)::\(remote.volume): it needs "
                + "\(primary.usedBytes >> 20) MiB, but only \(secondary.freeBytes >> 20) MiB are "
                + "free; expand the secondary, or add --force")
    }
}
