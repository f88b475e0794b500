/// A third-party xlator in a volume's bricks. `user.xlator.NAME` sets its position, and
/// `user.xlator.NAME.OPTION` sets one of its options (GlusterFS glusterd-volgen.c,
/// `check_and_add_user_xl`).
public struct UserXlator: Hashable, Sendable {
    /// The xlators that a user xlator can be placed above, from the bottom of a brick's graph.
    public static let positions = [
        "posix", "arbiter", "trash", "changelog", "bitrot-stub", "access-control", "locks", "worm",
        "read-only", "leases", "upcall", "io-threads", "selinux", "marker", "barrier", "index",
        "quota", "cdc", "namespace", "sdfs", "io-stats",
    ]
    static let prefix = "user.xlator."

    public let name: String
    public let position: String
    public let options: [String: String]

    /// The volume option that holds the position.
    public var key: String { Self.prefix + name }
    public var type: String { "user/\(name)" }

    /// Returns the user xlators in a volume's options, sorted by name.
    public static func all(in options: [String: String]) -> [UserXlator] {
        options.keys.filter(isPosition).sorted().map { key in
            var own: [String: String] = [:]
            for (option, value) in options where option.hasPrefix(key + ".") {
                own[String(option.dropFirst(key.count + 1))] = value
            }
            return UserXlator(
                name: String(key.dropFirst(prefix.count)), position: options[key] ?? "",
                options: own)
        }
    }

    static func isPosition(_ key: String) -> Bool {
        key.hasPrefix(prefix) && !key.dropFirst(prefix.count).contains(".")
    }

    /// Returns the value in its stored form. Names and values are written into volfiles, and the
    /// xlator's name is also part of a library's path.
    static func validate(_ key: String, _ value: String) throws(OptionError) -> String {
        let text = OptionKind(form: "a word without spaces, quotes, backticks, # or \\")
        let names = key.dropFirst(prefix.count)
            .split(separator: ".", omittingEmptySubsequences: false)
        let isValid = names.allSatisfy { name in
            name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
                && text.canonical(String(name)) != nil
        }
        guard isValid, names.count <= 2 else {
            throw .unknown(key: key, similar: [prefix + "NAME", prefix + "NAME.OPTION"])
        }
        let kind = isPosition(key) ? OptionKind(keywords: positions) : text
        guard let canonical = kind.canonical(value) else {
            throw .badValue(key: key, value: value, expected: kind.expectation)
        }
        return canonical
    }
}
