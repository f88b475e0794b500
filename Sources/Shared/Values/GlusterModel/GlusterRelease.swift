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

    public static let v10 = GlusterRelease(
        major: 10, xlatorLayout: .original, hasSimpleQuota: false, removedOptions: [])
    public static let v11 = GlusterRelease(
        major: 11, xlatorLayout: .packed, hasSimpleQuota: true,
        removedOptions: ["cluster.readdir-failover"])
    /// The oldest comes first.
    public static let supported = [v10, v11]

    /// `GD_OP_VERSION_MAX` (globals.h).
    public var opVersion: Int { major * 10_000 }

    /// Returns the supported release that is closest to a program with this highest op-version.
    public static func closest(to opVersion: Int) -> GlusterRelease {
        supported.last { $0.opVersion <= opVersion } ?? v10
    }
}
