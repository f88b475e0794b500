import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// The volumes of Kubernetes and Docker. Their plugins are REST clients, so gd2 has only the marks
/// that they write into a volume's metadata (Sources/Shared/Claims).
enum ClaimDependents {
    static func of(_ volume: Volume) -> [VolumeDependent] {
        let metadata = volume.head.metadata
        // A mark holds the volume's name at the time of marking, which a clone never had.
        func isMarked(_ key: String) -> Bool {
            volume.allNames.contains { "\($0)" == metadata[key] }
        }
        var found: [VolumeDependent] = []
        if isMarked("claim.pool") {
            let subject = "the Kubernetes or Docker volumes in pool \(volume.name)"
            found.append(dependent("claim-pool", "\(volume.name)", subject))
        }
        if isMarked("claim.volume") {
            let name = metadata["claim.name"] ?? "\(volume.name)"
            found.append(dependent("claim", name, "the Kubernetes or Docker volume \(name)"))
        }
        return found
    }

    /// Refuses a name that a provisioner of the volume could not access. Its plugin could list no
    /// claims, and Docker would create an empty local volume in place of a claim in a pool.
    static func requireAccess(to volume: Volume, as name: VolumeName, in view: MirrorView)
        throws(GD2Error)
    {
        guard !Self.of(volume).isEmpty, let keys = view.identity?.keys else { return }
        for record in view.values.below(keys.users) {
            // A user whose record is damaged has no access to lose.
            guard let user = try? RecordCoding.decode(StoredUser.self, from: record.value),
                user.grant.role == .provisioner, user.grant.covers("\(volume.name)"),
                !user.grant.covers("\(name)")
            else { continue }
            throw GD2Error(
                .conflict,
                "cannot rename volume \(volume.name): a provisioner would lose access to its "
                    + "Kubernetes or Docker volumes; find the provisioner with glustercli user "
                    + "list, and add \(name) to its patterns with glustercli user set")
        }
    }

    private static func dependent(_ kind: String, _ name: String, _ subject: String)
        -> VolumeDependent
    {
        VolumeDependent(kind, name) { change in
            switch change {
            case .stop: .pauses("\(subject) would be unavailable until the volume is started")
            case .delete: .lost("\(subject) would be lost")
            case .rename: .follows("\(subject) would stay available")
            case .restore: .follows("\(subject) would return to the time of the snapshot")
            case .newGraph: .follows("\(subject) would use the new list of bricks")
            }
        }
    }
}
