import FeatureAPI
import FoundationEssentials
import GD2Error

/// The gsyncd options that a session can set (GlusterFS gsyncd.conf). Options that name programs or
/// files are excluded, because they would be used as root on all nodes.
enum GeoOption {
    private enum Kind {
        case number(ClosedRange<Int>)
        case flag
        case word(Set<String>)
        case time
        /// rsync arguments that affect only the transfer speed.
        case speed
    }

    private static let levels = Kind.word(["ERROR", "INFO", "WARNING", "DEBUG"])
    private static let known: [String: (kind: Kind, usual: String)] = [
        "checkpoint": (.time, "0"), "ignore-deletes": (.flag, "false"),
        "sync-jobs": (.number(1...100), "3"), "sync-xattrs": (.flag, "true"),
        "sync-acls": (.flag, "true"), "gfid-conflict-resolution": (.flag, "true"),
        "ssh-port": (.number(1...65_535), "22"), "rsync-options": (.speed, ""),
        "change-interval": (.number(1...86_400), "5"),
        "secondary-timeout": (.number(1...86_400), "120"), "log-level": (levels, "INFO"),
        "gluster-log-level": (levels, "INFO"), "changelog-log-level": (levels, "INFO"),
    ]

    /// Returns all options, sorted by name.
    static func listed(_ options: [String: String]) -> [GeorepOption] {
        known.sorted { $0.key < $1.key }.map {
            GeorepOption(name: $0.key, value: options[$0.key], defaultValue: $0.value.usual)
        }
    }

    /// Names may use `_`, as in older versions of gsyncd. A nil value resets the option.
    static func changed(
        _ options: [String: String], by specs: [String: String?]
    ) throws(GD2Error) -> [String: String] {
        var options = options
        for (name, spec) in specs {
            let name = name.lowercased().replacing("_", with: "-")
            guard let kind = known[name]?.kind else {
                throw GD2Error(
                    .invalid,
                    "unknown geo-replication option \(name); valid options are "
                        + known.keys.sorted().joined(separator: ", "))
            }
            guard let spec else {
                options[name] = nil
                continue
            }
            guard let value = value(spec, kind) else {
                throw GD2Error(
                    .invalid, "invalid value \"\(spec)\" for \(name): expected \(expected(kind))")
            }
            options[name] = value
        }
        return options
    }

    private static func value(_ text: String, _ kind: Kind) -> String? {
        let fields = text.split(whereSeparator: \.isWhitespace)
        let word = fields.count == 1 ? String(fields[0]) : ""
        switch kind {
        case .number(let range): return Int(word).flatMap { range ~= $0 ? "\($0)" : nil }
        case .flag:
            return switch word.lowercased() {
            case "true", "on", "yes", "1", "enable": "true"
            case "false", "off", "no", "0", "disable": "false"
            default: nil
            }
        case .word(let allowed):
            return allowed.contains(word.uppercased()) ? word.uppercased() : nil
        case .time:
            if word.lowercased() == "now" { return "\(Int(Date.now.timeIntervalSince1970))" }
            return Int(word).flatMap { $0 > 0 ? "\($0)" : nil }
        case .speed:
            guard !fields.isEmpty, fields.allSatisfy({ isSpeed($0) }) else { return nil }
            return fields.joined(separator: " ")
        }
    }

    private static func isSpeed(_ word: Substring) -> Bool {
        if word == "--compress" || word == "-z" || word == "--whole-file" { return true }
        guard word.hasPrefix("--bwlimit=") else { return false }
        let rate = word.dropFirst("--bwlimit=".count)
        return rate.first?.isNumber == true
            && rate.utf8.allSatisfy { "0123456789.kKmMgG".utf8.contains($0) }
    }

    private static func expected(_ kind: Kind) -> String {
        switch kind {
        case .number(let range): "a number from \(range.lowerBound) to \(range.upperBound)"
        case .flag: "true or false"
        case .word(let allowed): "one of " + allowed.sorted().joined(separator: ", ")
        case .time: "\"now\" or seconds since 1970"
        case .speed: "any of --bwlimit=RATE, --compress and --whole-file"
        }
    }
}
