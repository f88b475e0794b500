package import Feature
package import FeatureAPI
package import GlusterModel

package enum StatedumpCalls {
    /// Triggers a statedump of a volume's processes on one node.
    package static let processes = NodeAction<StatedumpSpec, [StatedumpInfo]>("statedump.ask")
    package static let client = NodeAction<ClientDump, Bool>("statedump.client")
    /// Whether a path is a directory on the node.
    package static let isDirectory = NodeQuery<String, Bool>("statedump.is-directory")

    /// The volume option that sets the directory for the statedumps of bricks.
    package static let pathOption = "server.statedump-path"

    /// DEFAULT_VAR_RUN_DIRECTORY of GlusterFS as distributions build it.
    package static let directory = "/var/run/gluster"
}

package struct StatedumpSpec: Hashable, Sendable, Codable {
    package var volume: VolumeID
    /// The sections to dump, or empty for all.
    package var options: [String]
    /// The daemon to dump, or nil for all processes.
    package var daemon: String?

    package init(volume: VolumeID, options: [String], daemon: String? = nil) {
        self.volume = volume
        self.options = options
        self.daemon = daemon
    }
}

/// A dump request for a gfapi client, such as QEMU or Samba, sent through the node that serves its
/// volfile. FUSE clients ignore the request (GlusterFS glusterfsd-mgmt.c, `mgmt_cbk_event`).
package struct ClientDump: Sendable, Codable {
    package var volume: VolumeID
    package var client: VolStatedumpReq.Client

    package init(volume: VolumeID, client: VolStatedumpReq.Client) {
        self.volume = volume
        self.client = client
    }
}
