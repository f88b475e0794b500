import FeatureAPI
import FoundationEssentials
import GD2Error

/// The gsyncd options that a session can set (GlusterFS gsyncd.conf). Programs and files cannot be
/// chosen freely, because they would be used as root on all nodes.
enum GeoOption {
    private enum Kind {
        case number(ClosedRange<Int>)
        case flag
        case word(Set<String>)
        case time
        /// rsync arguments that do not change what is copied.
        case speed
        /// A flag that `GeoWorker` sets itself. Setup scripts can set it, but it is not stored.
        case managed
        /// The value must match this pattern. The second string describes it.
        case text(pattern: String, String)
        /// Only the default is accepted, and it is not stored.
        case fixed(reason: String)
    }

    private static let levels = Kind.word(["ERROR", "INFO", "WARNING", "DEBUG"])
    private static let programs = Kind.word([
        "/usr/sbin", "/usr/sbin/", "/usr/local/sbin", "/usr/local/sbin/",
    ])
    private static let gsyncd = Kind.text(
        pattern: "/nonexistent/gsyncd|/usr(/local)?/lib[a-z0-9]*(/[a-z0-9_-]+)?/glusterfs/gsyncd",
        "a path such as /usr/libexec/glusterfs/gsyncd")
    private static let known: [String: (kind: Kind, usual: String)] = [
        "checkpoint": (.time, "0"), "ignore-deletes": (.flag, "false"),
        "sync-jobs": (.number(1...100), "3"), "sync-xattrs": (.flag, "true"),
        "sync-acls": (.flag, "true"), "gfid-conflict-resolution": (.flag, "true"),
        "ssh-port": (.number(1...65_535), "22"), "rsync-options": (.speed, ""),
        "change-interval": (.number(1...86_400), "5"),
        "secondary-timeout": (.number(0...86_400), "120"), "log-level": (levels, "INFO"),
        "gluster-log-level": (levels, "INFO"), "changelog-log-level": (levels, "INFO"),
        "cli-log-level": (levels, "INFO"), "secondary-log-level": (levels, "INFO"),
        "secondary-gluster-log-level": (levels, "INFO"),
        "changelog-batch-size": (.number(1...1 << 30), "727040"),
        "changelog-archive-format": (
            .text(pattern: "(%[YmdH]|[_-])+", "a format like %Y%m"), "%Y%m"
        ),
        "connection-timeout": (.number(1...86_400), "60"),
        "replica-failover-interval": (.number(1...86_400), "1"),
        "max-rsync-retries": (.number(1...1_000), "10"),
        "log-rsync-performance": (.flag, "false"), "rsync-opt-existing": (.flag, "true"),
        "rsync-opt-ignore-missing-args": (.flag, "true"), "use-rsync-xattrs": (.flag, "false"),
        "special-sync-mode": (.word(["partial", "recover"]), ""),
        "gluster-command-dir": (programs, "/usr/sbin"),
        "secondary-gluster-command-dir": (programs, "/usr/sbin"), "remote-gsyncd": (gsyncd, ""),
        "use-meta-volume": (.managed, "true"), "access-mount": (.managed, "true"),
        "secondary-access-mount": (.managed, "true"),
        "sync-method": (
            .fixed(
                reason: "tarssh would let the primary site write to any path on the secondary nodes"
            ),
            "rsync"
        ),
        "change-detector": (
            .fixed(reason: "xsync does not detect deleted or renamed files"), "changelog"
        ),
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
            guard let option = known[name] else {
                throw GD2Error(
                    .invalid,
                    "unknown geo-replication option \(name); valid options are "
                        + known.keys.sorted().joined(separator: ", "))
            }
            guard let spec else {
                options[name] = nil
                continue
            }
            guard let value = value(spec, option.kind, usual: option.usual) else {
                let expected = Self.expected(option.kind, usual: option.usual)
                throw GD2Error(
                    .invalid, "invalid value \"\(spec)\" for \(name): expected \(expected)")
            }
            switch option.kind {
            case .managed, .fixed: continue
            case .number, .flag, .word, .time, .speed, .text: options[name] = value
            }
        }
        return options
    }

    private static func value(_ text: String, _ kind: Kind, usual: String) -> String? {
        let fields = text.split(whereSeparator: \.isWhitespace)
        let word = fields.count == 1 ? String(fields[0]) : ""
        switch kind {
        case .number(let range): return Int(word).flatMap { range ~= $0 ? "\($0)" : nil }
        case .flag, .managed:
            return switch word.lowercased() {
            case "true", "on", "yes", "1", "enable": "true"
            case "false", "off", "no", "0", "disable": "false"
            default: nil
            }
        case .word(let allowed): return allowed.first { $0.lowercased() == word.lowercased() }
        case .text(let pattern, _):
            return (try? Regex(pattern).wholeMatch(in: word)) == nil ? nil : word
        case .fixed: return word == usual ? word : nil
        case .time:
            if word.lowercased() == "now" { return "\(Int(Date.now.timeIntervalSince1970))" }
            return Int(word).flatMap { $0 > 0 ? "\($0)" : nil }
        case .speed:
            guard !fields.isEmpty, fields.allSatisfy({ isSpeed($0) }) else { return nil }
            return fields.joined(separator: " ")
        }
    }

    private static func isSpeed(_ word: Substring) -> Bool {
        let flags: [Substring] = [
            "--compress", "-z", "--whole-file", "-W", "--ignore-missing-args",
        ]
        if flags.contains(word) || word.wholeMatch(of: #/--compress-level=[0-9]/#) != nil {
            return true
        }
        guard word.hasPrefix("--bwlimit=") else { return false }
        let rate = word.dropFirst("--bwlimit=".count)
        return rate.first?.isNumber == true
            && rate.utf8.allSatisfy { "0123456789.kKmMgG".utf8.contains($0) }
    }

    private static func expected(_ kind: Kind, usual: String) -> String {
        switch kind {
        case .number(let range): "a number from \(range.lowerBound) to \(range.upperBound)"
        case .flag, .managed: "true or false"
        case .word(let allowed): "one of " + allowed.sorted().joined(separator: ", ")
        case .time: "\"now\" or seconds since 1970"
        case .speed:
            "any of --bwlimit=RATE, --compress, --compress-level=N, --ignore-missing-args and "
                + "--whole-file"
        case .text(_, let description): description
        case .fixed(let reason): "\(usual), because \(reason)"
        }
    }
}
