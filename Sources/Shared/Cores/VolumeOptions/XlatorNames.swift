/// The names that an xlator goes by.
enum XlatorNames {
    /// Aliases for the option map's types: other types in the same library, and its file name.
    private static let others = [
        "cluster/replicate": ["cluster/afr"], "cluster/distribute": ["cluster/dht"],
        "cluster/disperse": ["cluster/ec"], "features/locks": ["features/posix-locks"],
        "performance/md-cache": ["performance/stat-prefetch"],
        "features/access-control": ["system/posix-acl"],
    ]

    /// What GD2 calls an option: `cluster/replicate.eager-lock`, `replicate.eager-lock`,
    /// `afr.eager-lock`; and what turns an xlator on: `performance/quick-read`.
    static func spellings(of entry: OptionEntry) -> [String] {
        let types = [entry.xlator] + (others[entry.xlator] ?? [])
        let names = types.flatMap { type in
            [type] + [type.split(separator: "/").last.map(String.init) ?? type]
        }
        // Also by the key, with or without its first part: glusterd has other names for some.
        let tail = entry.key.drop { $0 != "." }.dropFirst()
        let listed = names.flatMap { ["\($0).\(tail)", "\($0).\(entry.key)"] }
        // The switch of an xlator is an option named as the xlator.
        let own = entry.xlator.split(separator: "/").last ?? ""
        let isSwitch = tail == own || entry.xlator.hasPrefix("performance/") && entry.option == nil
        let switches = isSwitch ? types + names.map { "\($0).\(own)" } : []
        return (entry.option.map { option in names.map { "\($0).\(option)" } } ?? [])
            + switches + listed
    }
}
