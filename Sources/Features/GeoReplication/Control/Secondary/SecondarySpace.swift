import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Checks that the secondary volume has enough free space for the primary's files.
enum SecondarySpace {
    static func check(_ remote: RemoteAddress, for volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let primary = try await core.sendToAny(
            GeoCalls.space, GeoCalls.Target(volume: "\(volume.name)"), of: volume)
        let secondary = try await core.sendToAny(
            GeoCalls.space, GeoCalls.Target(host: remote.host, volume: remote.volume), of: volume)
        guard secondary.freeBytes < primary.usedBytes else { return }
        throw GD2Error(
            .conflict,
            "cannot copy volume \(volume.name) to \(remote.host)::\(remote.volume): "
                + "the primary contains \(primary.usedBytes >> 20) MiB of data, "
                + "but the secondary has only \(secondary.freeBytes >> 20) MiB free; "
                + "expand the secondary, or add --force")
    }
}
