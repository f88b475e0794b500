import BrickFormat
import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Records the directory quotas that glusterd set on a volume, so that gd2 can list them. They are
/// enforced either way, because bricks read them from the directories.
struct ImportedLimits {
    let core: any VolumeCore

    /// `name` is the volume's name. Limits that are already recorded are not changed.
    func bring(to name: String) async throws(GD2Error) {
        let volume = try await core.volume(name)
        let feature = QuotaLimits.feature
        guard volume.hasQuotaXattrs, volume.options["features.quota"] == "on" else { return }
        let known = try await core.records(QuotaLimits.self, feature, of: volume)
        let bricks = Dictionary(grouping: volume.topology.bricks, by: \.peer)
        var failure: GD2Error?
        for (peer, own) in bricks.sorted(by: { $0.key < $1.key }) {
            let place = GlusterdCalls.QuotaPlace(
                volume: "\(volume.name)", version: volume.quotaVersion, bricks: own.map(\.path))
            switch await core.query(GlusterdCalls.limits, place, on: [peer])[peer] {
            case .success(let limits):
                return try await core.setRecords(
                    limits.filter { known[$0.key] == nil }.mapValues(Optional.some), feature,
                    of: volume)
            case .failure(let error): failure = error
            case nil: break
            }
        }
        throw GD2Error(
            .unavailable,
            "volume \(name) was imported, but its quota limits could not be read: "
                + "\(failure?.message ?? "no node responded"); run the import again")
    }
}
