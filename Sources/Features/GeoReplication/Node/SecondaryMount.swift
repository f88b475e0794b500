import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Reads the contents and the size of a volume. The volume's key cannot list files, so this mounts
/// the volume, as glusterd does (GlusterFS geo-replication/src/gverify.sh, `secondary_stats`).
enum SecondaryMount {
    private static let listing = MountCall<Bool, [String]>("geo-replication.list-root")
    private static let measuring = MountCall<Bool, GeoCalls.Space>("geo-replication.measure")
    /// `GF_CLIENT_PID_GSYNCD` (GlusterFS libglusterfs/src/glusterfs/common-utils.h).
    private static let clientPID = -1

    static let handlers = [
        NodeHandler(GeoCalls.contents) { target, node throws(GD2Error) in
            try await node.run(listing, true, on: mount(target))
        },
        NodeHandler(GeoCalls.space) { target, node throws(GD2Error) in
            try await node.run(measuring, true, on: mount(target))
        },
    ]

    static let list = MountedWork(listing) { _, root throws(GD2Error) in
        guard let names = directoryEntries(root) else {
            throw GD2Error(
                .unavailable,
                "cannot list the secondary volume's files: \(String(cString: strerror(errno)))")
        }
        return Array(userFiles(among: names).sorted().prefix(3))
    }

    static let measure = MountedWork(measuring) { _, root throws(GD2Error) in
        var system = statvfs()
        guard statvfs(root, &system) == 0 else {
            throw GD2Error(
                .unavailable,
                "cannot read the secondary volume's size: \(String(cString: strerror(errno)))")
        }
        let unit = UInt64(system.f_frsize)
        let used = system.f_blocks - min(system.f_bfree, system.f_blocks)
        return GeoCalls.Space(
            usedBytes: UInt64(used) * unit, freeBytes: UInt64(system.f_bavail) * unit)
    }

    /// gsyncd's mounts also see the directory that the self-heal daemon creates.
    static func userFiles(among names: [String]) -> [String] {
        names.filter { $0 != ".trashcan" && !BrickPath.isGlusterMetadata($0) }
    }

    private static func mount(_ target: GeoCalls.Target) throws(GD2Error) -> ClientMount {
        let address = try RemoteAddress(
            user: "root", host: target.host ?? "localhost", volume: target.volume)
        var mount = ClientMount(
            volfileID: address.volume, clientPID: clientPID,
            logName: "geo-replication-verify", options: ["--read-only"])
        if target.host != nil { mount.server = address.host }
        return mount
    }
}
