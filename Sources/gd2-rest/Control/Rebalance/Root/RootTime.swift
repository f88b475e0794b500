import Feature
import GD2Error
import GlusterModel
import VolumeData

/// When AFR merges a directory without a source, it stores uninitialized timestamps
/// (afr-self-heal-entry.c calls `afr_selfheal_restore_time` with source -1). DHT takes the root's
/// owner and mode from the set with the latest ctime above zero (dht-common.c,
/// `dht_lookup_dir_cbk`). If no such set exists, DHT changes the root to mode 000.
enum RootTime {
    static func repair(in volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        guard await RootSurvey(of: volume, core).hasInvalidTime else { return }
        let outage = await Outage(of: volume, core)
        do { _ = try await core.sendToAny(RootCalls.touch, outage, of: volume) } catch {
            throw failure(in: volume, error.message)
        }
    }

    static func failure(in volume: Volume, _ reason: String) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot repair the invalid timestamp on the root directory of volume \(volume.name) "
                + "(\(reason)); start the volume, make sure that it is writable, then try again")
    }
}
