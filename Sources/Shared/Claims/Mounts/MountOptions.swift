import Formats

/// Mount options, as for mount.glusterfs(8). Options that name files or change the client's
/// identity are not accepted, because the client runs as root.
package struct MountOptions: Hashable, Sendable {
    /// The options of the bind mount, such as `ro`.
    package var flags: Set<String> = []
    /// The arguments for the client, sorted.
    private(set) var arguments: [String] = []

    static let flagNames = ["ro", "noexec", "nosuid", "nodev", "noatime", "nodiratime"]
    private static let defaults = ["rw", "relatime", "defaults", "_netdev"]
    private static let clientOptions = [
        "attribute-timeout", "direct-io-mode", "entry-timeout", "log-level", "lru-limit",
        "negative-timeout", "reader-thread-count", "use-readdirp",
    ]

    package init() {}

    /// Each item can have several options, separated by commas.
    package init(_ items: [String]) throws(ClaimError) {
        for option in items.flatMap({ $0.split(separator: ",") }).map(\.withoutOuterBlanks) {
            let pair = option.split(separator: "=", maxSplits: 1).map(\.withoutOuterBlanks)
            guard let name = pair.first?.lowercased() else { continue }
            if pair.count == 1, Self.defaults.contains(name) { continue }
            if pair.count == 1, Self.flagNames.contains(name) {
                flags.insert(name)
            } else if pair.count == 1, name == "acl" {
                arguments.append("--acl")
            } else if pair.count == 2, Self.clientOptions.contains(name), !pair[1].isEmpty,
                pair[1].allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == ".") })
            {
                arguments.append("--\(name)=\(pair[1])")
            } else {
                let known = Self.flagNames + ["acl"] + Self.clientOptions.map { $0 + "=VALUE" }
                throw ClaimError(
                    .invalid,
                    "invalid mount option \"\(option)\": expected one of "
                        + known.joined(separator: ", "))
            }
        }
        arguments.sort()
    }
}
