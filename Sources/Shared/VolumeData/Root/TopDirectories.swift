import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// DHT lists a directory from the set that its name hashes to (dht-common.c, `dht_readdirp_cbk`). A
/// migration changes the root's layout before it creates the root's subdirectories on new sets
/// (dht-rebalance.c, `gf_defrag_start_crawl`). They are hidden in between, and stay hidden if the
/// migration stops. Looking them up first creates them on all sets.
enum TopDirectories {
    private static let lookUp = NodeAction<Outage, Bool>("layout.look-up-top")

    static let handler = NodeHandler(lookUp) { outage, node throws(GD2Error) in
        var mount = try await outage.mount(of: node.knownVolume(outage.volume))
        mount.options += ["--use-readdirp=no", "--xlator-option=*-md-cache.md-cache-timeout=0"]
        return try await node.run(lookUp, outage, on: mount)
    }

    static let work = MountedWork(lookUp) { _, root throws(GD2Error) in
        guard let directory = DirectoryReader(root) else {
            throw GD2Error(.unavailable, String(cString: strerror(errno)))
        }
        for entry in directory where entry.type == DT_DIR || entry.type == DT_UNKNOWN {
            _ = faccessat(directory.descriptor, entry.name + [0], F_OK, 0)
        }
        return true
    }

    /// A failure is ignored, because a migration creates the directories too. A huge root
    /// takes longer than a request may, and an older node does not support the request.
    static func spread(in volume: Volume, during outage: Outage, _ core: any VolumeCore) async {
        _ = try? await core.sendToAny(lookUp, outage, of: volume)
    }
}
