/// What differs between the major versions of GlusterFS (docs/internals/gluster-versions.md).
public struct GlusterRelease: Hashable, Sendable {
    /// The binary layout of `xlator_api_t` and `volume_option_t` (xlator.h, options.h).
    public enum XlatorLayout: Sendable { case original, packed }

    public let major: Int
    public let xlatorLayout: XlatorLayout
    /// Whether a brick's graph has `features/simple-quota` (glusterd-volgen.c).
    public let hasSimpleQuota: Bool
    /// Options of older releases that this one rejects (glusterd-volume-set.c).
    public let removedOptions: Set<String>
    /// Whether a client strips the port twice from the address of a backup volfile server
    /// (common-utils.c, `gf_set_volfile_server_common`).
    public let stripsPortTwice: Bool
    /// Whether an inode has room only for the xlators below and above its table's (inode.c,
    /// `inode_get_ctx_index`).
    public let sizesInodesBySubgraph: Bool

    public static let v10 = GlusterRelease(
        major: 10, xlatorLayout: .original, hasSimpleQuota: false, removedOptions: [],
        stripsPortTwice: false, sizesInodesBySubgraph: false)
    public static let v11 = GlusterRelease(
        major: 11, xlatorLayout: .packed, hasSimpleQuota: true,
        removedOptions: ["cluster.readdir-failover"], stripsPortTwice: true,
        sizesInodesBySubgraph: true)
    /// The oldest comes first.
    public static let supported = [v10, v11]

    /// `GD_OP_VERSION_MAX` (globals.h).
    public var opVersion: Int { major * 10_000 }

    /// Returns the forms in which a client needs a backup server's `HOST:PORT`. A client does not
    /// report its minor version, so the regular form is always included.
    public func forms(ofServer address: String) -> [String] {
        guard stripsPortTwice, let colon = address.lastIndex(of: ":"),
            address[..<colon].contains(":")
        else { return [address] }
        return [address + address[colon...], address]
    }

    /// True if a rebalance can delete files with this version, such as `11.0` (dht-rebalance.c,
    /// fixed in 11.1 by commit 5ecb716443).
    public static func losesFilesInMigration(_ version: String) -> Bool {
        version.hasPrefix("11.0")
    }

    /// Returns the supported release that is closest to a program with this highest op-version.
    public static func closest(to opVersion: Int) -> GlusterRelease {
        supported.last { $0.opVersion <= opVersion } ?? v10
    }
}
