import Formats
public import GlusterModel

extension OptionTable {
    /// Returns `changes` in their stored form if they can all be set on `volume` together. Rules
    /// that involve other options are checked against the resulting options.
    public func validate(
        _ changes: [String: String], of volume: Volume
    ) throws(OptionError) -> [String: String] {
        var values: [String: String] = [:]
        for (name, value) in changes.sorted(by: { $0.key < $1.key }) {
            let (key, value) = try validate(name, value)
            guard values.updateValue(value, forKey: key) == nil else {
                throw .twice(key: key)
            }
        }
        let after = volume.options.merging(values) { $1 }
        try checkSize(of: after)
        for (key, value) in values.sorted(by: { $0.key < $1.key }) {
            let rules = VolumeRules(table: self, volume: volume, after: after)
            if let reason = rules.refusal(key, value) {
                throw .notHere(key: key, value: value, volume: volume.name, reason: reason)
            }
        }
        return values
    }

    /// The values of `changes` as they were typed, by the keys that are stored. Units are
    /// converted, because tools that read these spellings expect those of GlusterFS.
    public func typed(_ changes: [String: String]) -> [String: String] {
        changes.reduce(into: [:]) { typed, change in
            guard let key = try? key(for: change.key), entry(key) != nil else { return }
            typed[key] = inGlusterUnits(change.value, of: key)
        }
    }

    /// Throws if resetting `keys` would leave the volume with conflicting options (`after`).
    public func checkReset(
        of keys: some Sequence<String>, of volume: Volume, leaving after: [String: String]
    ) throws(OptionError) {
        let rules = VolumeRules(table: self, volume: volume, after: after)
        for key in keys.sorted() {
            if let reason = rules.ofSizes(key) {
                throw .notHere(
                    key: key, value: rules.text(key), volume: volume.name, reason: reason)
            }
        }
    }
}

/// glusterd's restrictions that depend on the volume's layout, state and other options
/// (glusterd-volume-set.c `validate_*`, glusterd-op-sm.c `glusterd_op_stage_set_volume`).
struct VolumeRules {
    let table: OptionTable
    let volume: Volume
    /// The volume's options after all the changes.
    let after: [String: String]

    /// Why `key` cannot have `value` on the volume, as a clause; nil when it can.
    func refusal(_ key: String, _ value: String) -> String? {
        ofLayout(key, value) ?? ofXlators(key, value) ?? ofState(key) ?? ofOthers(key, value)
            ?? ofSizes(key)
    }

    /// A key that several xlators share must be valid for each one that the volume uses.
    private func ofXlators(_ key: String, _ value: String) -> String? {
        let entries = table.entries(of: key)
        guard entries.count > 1, OptionSpecials.kinds[key] == nil else { return nil }
        let refusing = entries.first { has($0.xlator) && $0.kind.canonical(value) == nil }
        return refusing.map { "the \($0.xlator) translator requires \($0.kind.expectation)" }
    }

    /// Whether the volume's graphs have such an xlator.
    private func has(_ xlator: String) -> Bool {
        switch xlator {
        case "cluster/replicate": volume.topology.layout.isReplicate
        case "cluster/disperse": volume.topology.layout.isDisperse
        case "performance/io-cache": isOn("performance.io-cache")
        case "performance/quick-read": isOn("performance.quick-read")
        default: true
        }
    }

    private func ofLayout(_ key: String, _ value: String) -> String? {
        let layout = volume.topology.layout
        if Self.replicateKeys.contains(key), !layout.isReplicate {
            return "the option only applies to replicate volumes"
        }
        if Self.disperseKeys.contains(key), !layout.isDisperse {
            return "the option only applies to disperse volumes"
        }
        let number = OptionKind.integer(value) ?? 0
        switch (key, layout) {
        case ("cluster.lock-migration", .replicate), ("cluster.lock-migration", .disperse):
            return "the option only applies to plain distribute volumes"
        case ("cluster.quorum-count", _):
            let most = layout.isReplicate ? Int64(layout.bricksCount) : 1
            return (1...most).contains(number) ? nil : "the value must be from 1 to \(most)"
        case ("disperse.quorum-count", .disperse(let bricks, let redundancy)):
            let range = Int64(bricks - redundancy)...Int64(bricks)
            return range.contains(number)
                ? nil : "the value must be from \(range.lowerBound) to \(range.upperBound)"
        case ("cluster.read-subvolume", .replicate):
            let names = volume.topology.bricks.map {
                "\(volume.head.volfileName)-client-\($0.index)"
            }
            return names.contains(value)
                ? nil : "the value must be one of \(names.joined(separator: ", "))"
        case ("cluster.read-subvolume-index", .replicate):
            let last = Int64(layout.bricksCount) - 1
            return (-1...last).contains(number) ? nil : "the value must be from -1 to \(last)"
        case ("cluster.subvols-per-directory", _):
            let most = volume.topology.subvolumes.count
            return number > Int64(most) ? "the volume has only \(most.counted("subvolume"))" : nil
        default: return nil
        }
    }

    private func ofState(_ key: String) -> String? {
        switch (key, volume.head.state) {
        case ("storage.linux-aio", .started): "the volume is started; stop it first"
        case ("cluster.granular-entry-heal", .started), ("cluster.granular-entry-heal", .stopped):
            "once a volume has been started, this option can be changed only with "
                + "glustercli volume heal \(volume.name) "
                + "granular-entry-heal enable (or disable)"
        default: nil
        }
    }

    private func ofOthers(_ key: String, _ value: String) -> String? {
        switch key {
        case "features.quota-deem-statfs" where !isOn("features.quota"):
            "quota is off; enable quota on the volume first"
        case "features.trash-dir" where !isOn("features.trash"):
            "this option requires features.trash; turn on features.trash first"
        case "performance.read-after-open" where isOn("server.root-squash"):
            "this option cannot be changed while server.root-squash is on; "
                + "turn off server.root-squash first"
        case "features.worm" where isOn(key) && isOn("features.read-only"):
            "features.read-only is on and conflicts with this option; "
                + "turn off features.read-only first"
        case "features.read-only" where isOn(key) && isOn("features.worm"):
            "features.worm is on and conflicts with this option; turn off features.worm first"
        case "performance.io-cache" where isOn(key):
            after["performance.cache-size"].flatMap { ofXlators("performance.cache-size", $0) }
                .map { "performance.cache-size is too small: \($0)" }
                ?? ofSizes("performance.cache-min-file-size")
        case "performance.rda-cache-limit", "performance.parallel-readdir",
            "performance.readdir-ahead":
            ofParallelReaddir()
        default: nil
        }
    }

    /// Subvolumes that are read in parallel share the cache (glusterd-volgen.c,
    /// `client_graph_set_rda_options`).
    private func ofParallelReaddir() -> String? {
        guard isOn("performance.parallel-readdir"), isOn("performance.readdir-ahead"),
            volume.topology.subvolumes.count > 1, size("performance.rda-cache-limit") == 0
        else { return nil }
        return "performance.rda-cache-limit cannot be 0 while performance.parallel-readdir is on"
    }

    /// The first size of a pair must not exceed the second, or clients fail to mount. io-cache
    /// makes this comparison even when its maximum is unset, which otherwise means no limit.
    func ofSizes(_ key: String) -> String? {
        let pair = Self.ordered.first { key == $0.small || key == $0.large }
        guard let pair, size(pair.small) > size(pair.large) else { return nil }
        // Without io-cache, the minimum may be set before the maximum.
        if pair.large == "performance.cache-max-file-size", after[pair.large] == nil,
            !has("performance/io-cache")
        {
            return nil
        }
        return
            "\(pair.small) (\(text(pair.small))) would exceed \(pair.large) "
            + "(\(text(pair.large))), so clients could not mount the volume"
    }

    private func size(_ key: String) -> Double { OptionKind.size(text(key)) ?? 0 }

    func text(_ key: String) -> String { after[key] ?? table.defaultValue(key) ?? "0" }

    private func isOn(_ key: String) -> Bool {
        OptionKind.bool(after[key] ?? table.defaultValue(key) ?? "") == true
    }

    private static let ordered = [
        (small: "performance.cache-min-file-size", large: "performance.cache-max-file-size"),
        (small: "performance.aggregate-size", large: "performance.write-behind-window-size"),
    ]
    private static let replicateKeys: Set<String> = [
        "cluster.self-heal-daemon", "cluster.metadata-self-heal", "cluster.data-self-heal",
        "cluster.entry-self-heal", "cluster.shd-max-threads",
    ]
    private static let disperseKeys: Set<String> = [
        "cluster.disperse-self-heal-daemon", "disperse.shd-max-threads", "disperse.quorum-count",
    ]
}

extension SubvolumeLayout {
    fileprivate var isReplicate: Bool {
        if case .replicate = self { true } else { false }
    }

    fileprivate var isDisperse: Bool {
        if case .disperse = self { true } else { false }
    }
}
