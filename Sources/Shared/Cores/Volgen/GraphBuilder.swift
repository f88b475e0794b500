public import Formats
public import GlusterModel
import VolumeOptions

/// A graph being built, bottom to top.
public struct GraphBuilder {
    public let volume: Volume
    let context: VolgenContext
    let table: OptionTable
    public internal(set) var xlators: [Xlator] = []
    /// Maps each xlator type that debug xlators can be placed above to its `debug.*` value.
    var debugPositions: [String: String] = [:]
    /// The release of the process that gets the graph.
    var release = GlusterRelease.v10

    init(volume: Volume, context: VolgenContext, table: OptionTable) {
        self.volume = volume.openingBeforeReading
        self.context = context
        self.table = table
    }

    /// The V of `V-client-0`.
    public var name: String { volume.head.volfileName.description }

    /// Returns an option's value if it is explicitly set.
    public func set(_ key: String) -> String? { volume.options[key] }

    /// Returns an option's explicit value, or the default that the option map always writes.
    public func value(_ key: String) -> String? { volume.options[key] ?? table.mapDefault(key) }

    public func isOn(_ key: String) -> Bool {
        switch value(key) {
        case "on", "enable", "yes", "true", "1": true
        default: false
        }
    }

    public mutating func add(_ xlator: Xlator) {
        xlators.append(xlator)
        if let position = debugPositions[xlator.type] { addDebug(at: position) }
    }

    /// Pushes an xlator of `type` named `V-<suffix>`, configured by `build` and then the option
    /// map.
    mutating func stack(
        _ type: String, suffix: String? = nil,
        _ build: (inout Xlator, GraphBuilder) -> Void = { _, _ in }
    ) {
        let tail = suffix ?? String(type.split(separator: "/").last ?? "")
        stack(named: "\(name)-\(tail)", type, build)
    }

    mutating func stack(
        named name: String, _ type: String,
        _ build: (inout Xlator, GraphBuilder) -> Void = { _, _ in }
    ) {
        var xlator = Xlator(name, type, subvolumes: xlators.last.map { [$0.name] } ?? [])
        let graph = self
        build(&xlator, graph)
        applyMap(to: &xlator)
        add(xlator)
    }

    /// Applies, in order, the map entries for this xlator type that are set or have a default. A
    /// few apply only to the self-heal daemon.
    func applyMap(
        to xlator: inout Xlator, asHealer: Bool = false, forced: [String: String] = [:]
    ) {
        for entry in table.entries where entry.xlator == xlator.type {
            if let option = Self.selfHealOptions[entry.key] {
                let value = set(entry.key) ?? (option == "self-heal-daemon" ? "enable" : nil)
                let isWritten = asHealer || (entry.option != nil && set(entry.key) != nil)
                if isWritten, let value { xlator[option] = value }
                continue
            }
            let fixed = asHealer ? Self.forcedForSelfHeal[entry.key] : forced[entry.key]
            guard let option = entry.option,
                let value = fixed ?? written(entry.key) ?? entry.mapDefault
            else { continue }
            // glusterd writes this into every replica set, and clients then fail to mount (afr.c,
            // `init`).
            if option == "read-subvolume", !xlator.subvolumes.contains(value) { continue }
            xlator[option] = value
        }
    }

    /// Returns an option's explicit value for the volfile. The two GID options keep the user's
    /// spelling, as with glusterd (tests/bugs/glusterd/issue-3781.t).
    func written(_ key: String) -> String? {
        guard key == "client.send-gids" || key == "server.manage-gids",
            let typed = volume.typedOptions[key], OptionKind.bool(typed) != nil
        else { return set(key) }
        return typed
    }

    /// The user's values for these options apply to clients only; the self-heal daemon must heal.
    private static let forcedForSelfHeal = [
        "cluster.background-self-heal-count": "0", "cluster.metadata-self-heal": "on",
        "cluster.data-self-heal": "on", "cluster.entry-self-heal": "on",
    ]
    private static let selfHealOptions = [
        "cluster.self-heal-daemon": "self-heal-daemon",
        "cluster.disperse-self-heal-daemon": "self-heal-daemon",
        "cluster.heal-timeout": "heal-timeout",
    ]

    func host(of brick: Brick) throws(VolgenError) -> String {
        guard let host = context.hosts[brick.peer] else {
            throw .unknownPeer(brick.peer, volume: volume.name)
        }
        return host
    }

    func host(of arbiter: ThinArbiter) throws(VolgenError) -> String {
        switch arbiter {
        case .brick(let brick): try host(of: brick)
        case .elsewhere(let host, _): host
        }
    }

    /// Applies the log settings and io-stats threads of one side (`brick` or `client`).
    public func applyLogging(_ side: String, to xlator: inout Xlator) {
        for (option, key) in [
            ("log-level", "log-level"), ("sys-log-level", "sys-log-level"), ("logger", "logger"),
            ("log-format", "log-format"), ("log-buf-size", "log-buf-size"),
            ("log-flush-timeout", "log-flush-timeout"),
        ] {
            if let value = value("diagnostics.\(side)-\(key)") { xlator[option] = value }
        }
        if let threads = value("config.\(side)-threads") { xlator["threads"] = threads }
    }

    /// Applies the `ssl.*` options, even if TLS is off.
    func applyTLS(to xlator: inout Xlator) {
        for (key, option) in [
            ("ssl.own-cert", "ssl-own-cert"), ("ssl.private-key", "ssl-private-key"),
            ("ssl.ca-list", "ssl-ca-list"), ("ssl.crl-path", "ssl-crl-path"),
            ("ssl.certificate-depth", "ssl-cert-depth"), ("ssl.cipher-list", "ssl-cipher-list"),
            ("ssl.dh-param", "ssl-dh-param"), ("ssl.ec-curve", "ssl-ec-curve"),
        ] {
            if let value = set(key) { xlator["transport.socket.\(option)"] = value }
        }
    }
}

extension Volume {
    /// Squashed users would read files through open-behind that they may not open.
    fileprivate var openingBeforeReading: Volume {
        guard ["on", "yes", "true", "enable", "1"].contains(options["server.root-squash"])
        else { return self }
        var volume = self
        volume.options["performance.read-after-open"] = "yes"
        return volume
    }
}
