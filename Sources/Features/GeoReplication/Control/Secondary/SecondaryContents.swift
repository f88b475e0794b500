import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Checks that the secondary volume is empty before a session is created, because gsyncd overwrites
/// or deletes conflicting files.
enum SecondaryContents {
    /// Returns whether the volume is known to be empty. Throws if it is not, unless `isForced`.
    static func isEmpty(
        _ remote: RemoteAddress, for volume: Volume, isForced: Bool, _ core: any VolumeCore
    ) async throws(GD2Error) -> Bool {
        let refusal = "cannot copy volume \(volume.name) to \(remote.host)::\(remote.volume)"
        let names: [String]
        do {
            let target = GeoCalls.Target(host: remote.host, volume: remote.volume)
            names = try await ask(target, from: volume, core)
        } catch {
            if isForced { return false }
            throw GD2Error(
                .conflict,
                "\(refusal): cannot check that the secondary volume is empty (\(error.message)); "
                    + "allow this cluster's nodes to mount the secondary volume "
                    + "(check auth.allow and firewalls), "
                    + "or add --force if you are sure that it is empty")
        }
        let examples = names.map(\.debugDescription).joined(separator: ", ")
        guard names.isEmpty || isForced else {
            throw GD2Error(
                .conflict,
                "\(refusal): the secondary volume contains files (\(examples)) "
                    + "that would be overwritten or deleted; use an empty volume, "
                    + "or add --force if the secondary is an earlier copy of \(volume.name)")
        }
        return names.isEmpty
    }

    private static func ask(_ target: GeoCalls.Target, from volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> [String]
    {
        guard let peer = volume.topology.bricks.first?.peer,
            let answer = await core.query(GeoCalls.contents, target, on: [peer])[peer]
        else { throw GD2Error(.unavailable, "no node responded") }
        return try answer.get()
    }
}
