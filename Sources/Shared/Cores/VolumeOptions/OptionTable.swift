import Formats
public import GlusterModel

/// Why an option is refused.
public enum OptionError: Error, Equatable, CustomStringConvertible {
    case unknown(key: String, similar: [String])
    case badValue(key: String, value: String, expected: String)
    case global(key: String)
    case notGlobal(key: String)
    case readOnly(key: String)
    case unsupported(key: String, feature: String)
    case notInRelease(key: String, major: Int)
    case harmful(key: String, harm: String)
    case notHere(key: String, value: String, volume: VolumeName, reason: String)
    case twice(key: String)
    case longKey(bytes: Int)
    case longValue(key: String, bytes: Int)
    case tooMuch(bytes: Int)

    public var description: String {
        switch self {
        case .unknown(let key, let similar):
            "unknown option \(key)"
                + (similar.isEmpty
                    ? "; list the options with glustercli volume get VOLUME all"
                    : "; did you mean \(similar.joined(separator: ", "))?")
        case .badValue(let key, let value, let expected):
            "invalid value \"\(Self.shown(Redaction.value(value, named: key)))\" "
                + "for option \(key): expected \(expected)"
        case .global(let key):
            "option \(key) is cluster-wide; set it with glustercli volume set all \(key) VALUE"
        case .notGlobal(let key) where key == AccessRules.allowKey:
            "option \(key) is set per volume; specify a volume name instead of \"all\", or set "
                + "\(ClusterOptions.defaultAllowKey) for new volumes"
        case .notGlobal(let key):
            "option \(key) is set per volume; specify a volume name instead of \"all\""
        case .readOnly(let key):
            "option \(key) is read-only; it shows the highest op-version that all nodes support"
        case .unsupported(let key, let feature):
            "option \(key) configures \(feature), which gd2 does not support"
        case .notInRelease(let key, let major):
            "option \(key) does not exist in GlusterFS \(major), which this node runs"
        case .harmful(let key, let harm):
            "cannot turn on option \(key): in GlusterFS 10.3, \(harm)"
        case .notHere(let key, let value, let volume, let reason):
            "cannot set \(key) to \"\(Self.shown(value))\" on volume \(volume): \(reason)"
        case .twice(let key): "option \(key) is specified more than once"
        case .longKey(let bytes):
            "option name is too long (\(bytes) bytes; the limit is \(OptionTable.keyBytesMax))"
        case .longValue(let key, let bytes):
            "the value of option \(key) is too long (\(bytes) bytes; the limit is "
                + "\(OptionTable.valueBytesMax))"
        case .tooMuch(let bytes):
            "the options would take up \(bytes) bytes in total, "
                + "but the limit is \(OptionTable.allBytesMax); "
                + "reset options that you no longer need "
                + "(see glustercli volume get VOLUME modified)"
        }
    }

    private static func shown(_ value: String) -> String {
        value.utf8.count <= 256
            ? value : String(decoding: value.utf8.prefix(64), as: UTF8.self) + "…"
    }
}

/// The options that volumes can have, by GD1's keys.
public struct OptionTable: Sendable {
    static let keyBytesMax = 255
    static let valueBytesMax = 64 * 1_024
    /// The limit on the total size of one volume's or group's keys and values. They form one
    /// record, and an etcd Txn is limited to 1.5 MiB including the response that is stored with it.
    static let allBytesMax = 512 * 1_024

    /// In map order.
    public let entries: [OptionEntry]
    private let byKey: [String: [Int]]
    /// `performance/io-cache.cache-size`, `io-cache.cache-size` (GD2) and the like → GD1's key.
    private let byXlatorOption: [String: String]
    /// Options that features own, with their allowed values if these differ from the map's.
    private var owned: [String: OptionKind?] = [:]
    /// The installed release, or nil if unknown. Only options of this release can be set.
    public var release: GlusterRelease?

    /// The options of all supported releases.
    public static let standard = OptionTable(entries: OptionRows.all)

    public init(entries: [OptionEntry]) {
        self.entries = entries
        var byKey: [String: [Int]] = [:]
        var byXlatorOption: [String: String] = [:]
        for (index, entry) in entries.enumerated() {
            byKey[entry.key, default: []].append(index)
            for name in XlatorNames.spellings(of: entry) where byXlatorOption[name] == nil {
                byXlatorOption[name] = entry.key
            }
        }
        self.byKey = byKey
        self.byXlatorOption = byXlatorOption
    }

    /// Returns this table with the options of features enabled. Each accepts its listed values or,
    /// if the list is empty, the values in the map.
    public func owning(_ keywords: [String: [String]]) -> OptionTable {
        var table = self
        table.owned = keywords.mapValues { $0.isEmpty ? nil : OptionKind(keywords: $0) }
        return table
    }

    /// Returns GD1's key for any accepted spelling: the key itself, GD2's `category/xlator.option`,
    /// or the part after the first dot if that is unambiguous.
    public func key(for name: String) throws(OptionError) -> String {
        guard name.utf8.count <= Self.keyBytesMax else { throw .longKey(bytes: name.utf8.count) }
        if byKey[name] != nil { return name }
        if let key = byXlatorOption[name] { return key }
        if name.hasPrefix("user."), name.count > 5,
            name.utf8.allSatisfy({ OptionKind.isSafe($0) && $0 != UInt8(ascii: "=") })
        {
            return name
        }
        if !name.contains(".") {
            let ending = byKey.keys.filter { $0.drop { $0 != "." }.dropFirst() == name }
            if ending.count == 1, let key = ending.first { return key }
            guard ending.isEmpty else {
                throw .unknown(key: name, similar: Array(ending.sorted().prefix(5)))
            }
        }
        throw .unknown(key: name, similar: similar(to: name))
    }

    /// The first entry of a key; nil for `user.*`.
    public func entry(_ key: String) -> OptionEntry? { byKey[key]?.first.map { entries[$0] } }

    public func isAvailable(_ entry: OptionEntry) -> Bool {
        guard let release else { return true }
        return entry.opVersion <= release.opVersion && !release.removedOptions.contains(entry.key)
    }

    /// The values that a key accepts; nil for `user.*`.
    public func kind(of key: String) -> OptionKind? { kinds(of: key).first }

    /// Returns one kind for each xlator that has the key.
    private func kinds(of key: String) -> [OptionKind] {
        if let kind = (owned[key] ?? nil) ?? OptionSpecials.kinds[key] { return [kind] }
        return (byKey[key] ?? []).map { entries[$0].kind }
    }

    /// Returns one entry for each xlator that has the key.
    func entries(of key: String) -> [OptionEntry] { (byKey[key] ?? []).map { entries[$0] } }

    /// Returns `value` trimmed and, if it is a size or duration, with a unit that GlusterFS parses.
    func inGlusterUnits(_ value: String, of key: String) -> String {
        let text = OptionKind.trimmed(value)
        return kind(of: key)?.inGlusterUnits(text) ?? text
    }

    /// Returns the key and value in their stored form.
    public func validate(
        _ name: String, _ value: String, isGlobal: Bool = false
    ) throws(OptionError) -> (key: String, value: String) {
        let key = try key(for: name)
        guard value.utf8.count <= Self.valueBytesMax else {
            throw .longValue(key: key, bytes: value.utf8.count)
        }
        guard let entry = entry(key) else {
            guard !isGlobal else { throw .notGlobal(key: key) }
            if key.hasPrefix(UserXlator.prefix) {
                return (key, try UserXlator.validate(key, value))
            }
            guard !value.utf8.contains(where: { $0 < 0x20 || $0 == 0x7f }) else {
                throw .badValue(key: key, value: value, expected: "a single line of text")
            }
            return (key, value)
        }
        if let release, !isAvailable(entry) { throw .notInRelease(key: key, major: release.major) }
        if OptionSpecials.readOnly.contains(key) { throw .readOnly(key: key) }
        if entry.isGlobal, !isGlobal { throw .global(key: key) }
        if !entry.isGlobal, isGlobal { throw .notGlobal(key: key) }
        let text = inGlusterUnits(value, of: key)
        let accepted = kinds(of: key).lazy.compactMap { $0.canonical(text) }.first
        guard let canonical = accepted, OptionSpecials.isForm(key, canonical) else {
            let expected = kind(of: key)?.expectation ?? ""
            throw .badValue(key: key, value: value, expected: expected)
        }
        if let harm = OptionSpecials.knownBroken[key], OptionKind.bool(canonical) != false {
            throw .harmful(key: key, harm: harm)
        }
        if owned[key] == nil, let feature = OptionSpecials.missingFeature[key] {
            throw .unsupported(key: key, feature: feature)
        }
        return (key, canonical)
    }

    /// Throws if `options` do not fit in one record.
    public func checkSize(of options: [String: String]) throws(OptionError) {
        let bytes = options.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
        guard bytes <= Self.allBytesMax else { throw .tooMuch(bytes: bytes) }
    }

    /// Whether a new value needs a brick restart, because it changes the brick's graph or is only
    /// read at startup.
    public func needsBrickRestart(_ key: String) -> Bool {
        OptionSpecials.restartKeys.contains(key) || UserXlator.isPosition(key)
    }

    /// Whether `options` turn on gfproxy or have a user xlator, which older versions of gd2 ignore.
    public static func extendsGraphs(_ options: [String: String]) -> Bool {
        options["config.gfproxyd"] == "on" || options.keys.contains(where: UserXlator.isPosition)
    }

    /// The value that is written into volfiles even if the option is not set; nil for none.
    public func mapDefault(_ key: String) -> String? {
        byKey[key]?.lazy.compactMap { entries[$0].mapDefault }.first
    }

    /// The value that a volume uses if the option is not set.
    public func defaultValue(_ key: String) -> String? {
        mapDefault(key) ?? byKey[key]?.lazy.compactMap { entries[$0].xlatorDefault }.first
    }

    /// The xlators that debug xlators can be placed above.
    public static let debugPositions = [
        "client", "posix", "arbiter", "trash", "changelog", "bitrot-stub", "locks", "leases",
        "upcall", "io-threads", "selinux", "marker", "index", "quota", "namespace", "sdfs",
    ]

    /// Suggests up to three keys that have the same last component or differ in up to two letters.
    /// A name without a dot is compared with the keys minus their first component.
    private func similar(to name: String) -> [String] {
        let tail = name.split(separator: ".").last.map(String.init) ?? name
        let isShort = !name.contains(".")
        let near = byKey.keys.filter { key in
            if key.hasSuffix("." + tail) { return true }
            let compared = isShort ? String(key.drop { $0 != "." }.dropFirst()) : key
            return compared.isSpelled(like: name)
        }
        return Array(near.sorted().prefix(3))
    }
}
