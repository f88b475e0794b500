import Feature
import GlusterModel
import VolumeData

/// DHT lists a directory from the set that its name hashes to (dht-common.c, `dht_readdirp_cbk`). A
/// migration changes the root's layout before it creates the root's subdirectories on new sets
/// (dht-rebalance.c, `gf_defrag_start_crawl`). They are hidden in between, and stay hidden if the
/// migration stops. Looking them up first creates them on all sets.
enum TopDirectories {
    /// A failure is ignored, because a migration creates the directories too. A huge root
    /// takes longer than a request may, and an older node does not support the request.
    static func spread(in volume: Volume, during outage: Outage, _ core: any VolumeCore) async {
        _ = try? await core.sendToAny(RootCalls.lookUpTop, outage, of: volume)
    }
}
