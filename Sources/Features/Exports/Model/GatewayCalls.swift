package import Feature
package import FeatureAPI
package import GlusterModel

package enum GatewayCalls {
    package struct Needs: Hashable, Sendable, Codable {
        package var address: FloatingAddress
        package var nfs: Bool
        package var smb: Bool

        package init(address: FloatingAddress, nfs: Bool, smb: Bool) {
            self.address = address
            self.nfs = nfs
            self.smb = smb
        }
    }

    package struct Directory: Hashable, Sendable, Codable {
        package var volume: VolumeName
        package var path: VolumePath
        /// Whether a new directory is writable by the SMB users' group.
        package var isShare: Bool

        package init(of export: Export) {
            (volume, path, isShare) = (export.volume, export.path, export.smb)
        }
    }

    package enum DirectoryAccess: String, Sendable, Codable {
        case missing
        /// Only root can create files in it.
        case rootOnly
        case writable
    }

    /// Throws if a package that the gateway needs is not installed.
    package static let site = NodeQuery<Needs, GatewaySite>("gateways.site", timeout: .seconds(25))
    /// The reports of the node's gateways, by name. The argument is unused.
    package static let reports = NodeQuery<Bool, [String: GatewayReport]>("gateways.reports")
    /// Makes the node poll the store for gateways, so that it converges if `apply` is lost.
    package static let prepare = NodeAction<Bool, Bool>("gateways.prepare")
    /// Makes the node read its gateways from the store now.
    package static let apply = NodeAction<Bool, Bool>("gateways.apply", timeout: .seconds(30))
    package static let directory = NodeQuery<Directory, DirectoryAccess>(
        "exports.directory", timeout: .seconds(25))
    package static let makeDirectory = NodeAction<Directory, DirectoryAccess>(
        "exports.make-directory", timeout: .seconds(25))
}

/// Whether and where a node can hold an address. The agent's `check` command prints it.
package struct GatewaySite: Hashable, Sendable, Codable {
    /// Nil if the node has no address in the subnet.
    package var interface: String?
    package var address: String?
    /// Whether this node or another host already has the address.
    package var isTaken = false
    /// The NFS and SMB ports on which another server listens for all addresses.
    package var busyPorts: [Int] = []

    package init() {}
}

/// The state of a gateway on one node. The agent writes it to status.json.
package struct GatewayReport: Hashable, Sendable, Codable {
    package var state: GatewayNodeInfo.State
    package var problem: String?
    /// The cause of each failure, by export name.
    package var failedExports: [String: String] = [:]
    /// The configuration that is in effect, or 0 during a change.
    package var revision: Int64 = 0
    /// Counts the takeovers.
    package var term = 0
    package var unixSeconds: Int64 = 0

    package init(_ state: GatewayNodeInfo.State, problem: String? = nil) {
        self.state = state
        self.problem = problem
    }
}
