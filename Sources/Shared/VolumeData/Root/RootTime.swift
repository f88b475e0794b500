import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// When AFR merges a directory without a source, it stores uninitialized timestamps
/// (afr-self-heal-entry.c calls `afr_selfheal_restore_time` with source -1). DHT takes the root's
/// owner and mode from the set with the latest ctime above zero (dht-common.c,
/// `dht_lookup_dir_cbk`). If no such set exists, DHT changes the root to mode 000.
enum RootTime {
    /// The attribute's ctime seconds field, in network byte order (posix-metadata-disk.h).
    private static let seconds = 9..<17
    private static let attributeBytes = 57

    /// A brick caches the timestamps, so they must be set through a client.
    private static let touch = NodeAction<Outage, Bool>("layout.touch-root")

    static let handler = NodeHandler(touch) { outage, node throws(GD2Error) in
        try await node.run(touch, outage, on: outage.mount(of: node.knownVolume(outage.volume)))
    }

    static let work = MountedWork(touch) { _, root throws(GD2Error) in
        guard utimes(root, nil) == 0 else {
            throw GD2Error(.unavailable, String(cString: strerror(errno)))
        }
        return true
    }

    static func repair(in volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        guard await RootSurvey(of: volume, core).hasInvalidTime else { return }
        do { _ = try await core.sendToAny(touch, Outage(of: volume, core), of: volume) } catch {
            throw failure(in: volume, error.message)
        }
    }

    static func failure(in volume: Volume, _ reason: String) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot repair the invalid timestamp of the root directory of volume \(volume.name) "
                + "(\(reason)); start the volume, make sure that it is writable, then try again")
    }

    static func isInvalid(on root: String) -> Bool {
        let value = Xattrs(root).read(DirectoryMetadata.timesAttribute, atMost: attributeBytes)
        guard let value, value.count == attributeBytes else { return false }
        return value[seconds].reduce(0) { $0 << 8 | Int64($1) } <= 0
    }
}
