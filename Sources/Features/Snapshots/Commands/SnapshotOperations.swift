package import CLIClient
package import FeatureAPI
package import RESTAPI

/// The snapshot operations shared by glustercli and `gluster`.
package enum SnapshotOperations {
    package static func activate(_ name: String, force: Bool) throws -> APIRequest<SnapInfo> {
        try API.snapshotActivate(name, body: SnapActivateReq(force: force))
    }

    package static func deactivate(_ name: String) throws -> APIRequest<SnapInfo> {
        try API.snapshotDeactivate(name, body: nil)
    }

    package static func restore(_ name: String) throws -> ChangeOperation<VolumeInfo> {
        ChangeOperation(
            try API.snapshotRestore(name, body: nil),
            confirmingPlan: "Restore snapshot \(name)? All changes made to the volume since the "
                + "snapshot was taken will be lost.")
    }
}
