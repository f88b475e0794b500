public import GlusterModel

/// Bricks can share a process if their volumes are in the same group.
///
/// A process has one `protocol/server`, which takes its options from whichever brick's volfile was
/// read last; only `auth.*` is kept for each brick (GlusterFS graph.c,
/// `glusterfs_graph_reconfigure`). So the group is a digest of these options, and of those that a
/// running brick can't change.
public struct ProcessGroup: Hashable, Sendable, CustomStringConvertible {
    /// Part of sockets' names and of volfile ids, so it must stay the same between versions.
    public let description: String

    private static let prefix = "shared-"
    private static let keys = Set(
        OptionRows.all.filter { $0.xlator == "protocol/server" && !$0.key.hasPrefix("auth.") }.map(
            \.key)
    ).union(OptionSpecials.restartKeys)

    public init(of volume: Volume) {
        var lines = volume.options.filter { Self.depends(on: $0.key) }.map {
            "\($0.key)=\($0.value)\n"
        }
        if volume.isSharedStorage { lines.append("strict-auth-accept=true\n") }
        // As in glusterd, a volume of this name never shares a process with other volumes.
        if !volume.isSharedStorage, volume.name.description == SharedStorage.volumeName {
            lines.append("shared-storage\n")
        }
        // FNV-1a with 64 bits.
        let digest = lines.sorted().joined().utf8.reduce(0xcbf2_9ce4_8422_2325 as UInt64) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01b3
        }
        description = Self.prefix + String(digest | 1 << 63, radix: 16)
    }

    public init?(_ text: some StringProtocol) {
        let digits = text.dropFirst(Self.prefix.count)
        guard text.hasPrefix(Self.prefix), digits.count == 16, digits.allSatisfy(\.isHexDigit)
        else { return nil }
        description = String(text)
    }

    public static func depends(on key: String) -> Bool {
        keys.contains(key) || UserXlator.isPosition(key)
    }
}
