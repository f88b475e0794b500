package import Feature
package import FeatureAPI
package import GlusterModel

package enum StatedumpCalls {
    /// Has the processes of a volume on one node dump their state.
    package static let processes = NodeAction<StatedumpWish, [StatedumpInfo]>("statedump.ask")
    package static let client = NodeAction<ClientDump, Bool>("statedump.client")

    /// DEFAULT_VAR_RUN_DIRECTORY of GlusterFS as distributions build it.
    package static let folder = "/var/run/gluster"
}

package struct StatedumpWish: Hashable, Sendable, Codable {
    package var volume: VolumeID
    /// Empty: everything.
    package var options: [String]
    /// Nil: of all processes.
    package var daemon: String?

    package init(volume: VolumeID, options: [String], daemon: String? = nil) {
        self.volume = volume
        self.options = options
        self.daemon = daemon
    }
}

/// Asks a program that uses gfapi, such as QEMU or Samba, through the node that it has its volfile
/// from. FUSE clients ignore that (GlusterFS glusterfsd-mgmt.c, `mgmt_cbk_event`).
package struct ClientDump: Sendable, Codable {
    package var volume: VolumeID
    package var client: VolStatedumpReq.Client

    package init(volume: VolumeID, client: VolStatedumpReq.Client) {
        self.volume = volume
        self.client = client
    }
}
