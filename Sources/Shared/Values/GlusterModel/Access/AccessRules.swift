/// The options of a volume that determine who can mount it, and as which user.
public struct AccessRules: Hashable, Sendable, Codable {
    public static let allowKey = "auth.allow"
    public static let namesKey = "auth.ssl-allow"
    public static let rejectKey = "auth.reject"
    /// The value of `auth.allow` that admits only the nodes' own mounts and daemons.
    public static let noClients = "none"

    /// Switches that restrict clients while they are on.
    private static let switches = ["server.ssl", "server.root-squash", "server.all-squash"]
    private static let others = [
        "client.ssl", "client.send-gids", "client.bind-insecure", "server.allow-insecure",
        "server.anonuid", "server.anongid", "server.dynamic-auth", "server.manage-gids",
    ]

    public let options: [String: String]

    /// Ignores the options that do not affect access.
    public init(_ options: [String: String]) {
        self.options = options.filter { Self.includes($0.key) }
    }

    public static func includes(_ key: String) -> Bool {
        key.hasPrefix("auth.") || key.hasPrefix("ssl.") || switches.contains(key)
            || others.contains(key)
    }

    /// Whether `auth.allow` admits no address.
    public var isClosed: Bool { options[Self.allowKey]?.lowercased() == Self.noClients }

    /// Whether `auth.allow` admits every address, for at least one directory.
    public var allowsAnyAddress: Bool {
        let hosts: [Substring] = (options[Self.allowKey] ?? "*").split { ",(|)".contains($0) }
        if hosts.isEmpty || hosts.contains(where: Self.isWildcard) { return true }
        // GlusterFS rejects the prefix length 0, but several subnets can add up to it.
        let ranges: [ClosedRange<UInt64>] = hosts.compactMap(Self.range)
        var next: UInt64 = 0
        for part in ranges.sorted(by: { $0.lowerBound < $1.lowerBound })
        where part.lowerBound <= next {
            next = max(next, part.upperBound + 1)
        }
        return next > UInt64(UInt32.max) || hosts.contains("*:*")
    }

    /// Whether these options require neither a listed address, nor a network, nor a certificate.
    public var isOpen: Bool {
        allowsAnyAddress && options[Volume.networksKey] == nil && !isOn("server.ssl")
    }

    public func isOn(_ key: String) -> Bool {
        ["on", "yes", "true", "enable", "1"].contains(options[key] ?? "")
    }

    /// Returns `all` with these rules in place of its own.
    public func applied(to all: [String: String]) -> [String: String] {
        all.filter { !Self.includes($0.key) }.merging(options) { $1 }
    }

    /// Returns the lists and switches that may admit a client or user that `other` rejects. Host
    /// names are not resolved, so they match only themselves.
    public func widerKeys(than other: AccessRules) -> [String] {
        var keys: [String] = Self.switches.filter { other.isOn($0) && !isOn($0) }
        let lists: [String] =
            [Self.namesKey, Volume.networksKey] + (isClosed ? [] : [Self.allowKey])
        for key in lists where !Self.covers(other.options[key] ?? "*", options[key] ?? "*") {
            keys.append(key)
        }
        // A listed certificate needs no listed address.
        if options[Self.namesKey] != nil, other.options[Self.namesKey] == nil,
            !other.allowsAnyAddress
        {
            keys.append(Self.namesKey)
        }
        if !Self.covers(options[Self.rejectKey] ?? "", other.options[Self.rejectKey] ?? "") {
            keys.append(Self.rejectKey)
        }
        return keys.sorted()
    }

    /// Whether the running bricks of a snapshot with these rules can enforce those of `origin`.
    /// They reload client lists, but not TLS settings or those of a shared process.
    public func canFollow(_ origin: AccessRules) -> Bool {
        let isLaxer: Bool = Self.switches.contains { origin.isOn($0) && !isOn($0) }
        return !isLaxer && isOn("server.ssl") == origin.isOn("server.ssl")
            && ["ssl.ca-list", "ssl.crl-path"].allSatisfy { options[$0] == origin.options[$0] }
    }

    /// Returns the rules that an active snapshot enforces. `origin` is nil if it is unreadable.
    public func following(_ origin: AccessRules?) -> AccessRules {
        var result: [String: String] = options.filter { !$0.key.hasPrefix("auth.") }
        if let origin, canFollow(origin) {
            for (key, value) in origin.options where key.hasPrefix("auth.") { result[key] = value }
        } else {
            result[Self.allowKey] = Self.noClients
            // Without a list of names, a brick uses the one that it started with (GlusterFS
            // server-handshake.c, `server_setvolume`). Only nodes have names with this prefix.
            if options[Self.namesKey] != nil || origin?.options[Self.namesKey] != nil {
                result[Self.namesKey] = "gd2:*"
            }
        }
        return AccessRules(result)
    }

    private static func isWildcard(_ host: Substring) -> Bool {
        host.contains("*") && host.allSatisfy { $0 == "*" || $0 == "." }
    }

    /// Whether each entry of the list `inner` is within an entry of `outer`.
    private static func covers(_ outer: String, _ inner: String) -> Bool {
        let entries: [Substring] = outer.split { $0 == "," || $0 == " " }
        if entries.contains(where: isWildcard) { return true }
        let (exact, ranges) = (Set(entries), entries.compactMap(range))
        let wanted: [Substring] = inner.split { $0 == "," || $0 == " " }
        return wanted.allSatisfy { (entry: Substring) -> Bool in
            if exact.contains(entry) { return true }
            guard let own = range(entry) else { return false }
            return ranges.contains { $0.contains(own.lowerBound) && $0.contains(own.upperBound) }
        }
    }

    /// Parses `10.0.0.1`, `10.0.0.0/20` or `10.0.*`.
    private static func range(_ entry: Substring) -> ClosedRange<UInt64>? {
        let halves: [Substring] = entry.split(separator: "/")
        var parts: [Substring] = (halves.first ?? "").split(separator: ".")
        guard parts.count == 4 || parts.last == "*" else { return nil }
        while parts.last == "*" { parts.removeLast() }
        let octets: [UInt8] = parts.compactMap { UInt8($0) }
        var bits: Int? = 8 * parts.count
        if halves.count == 2, parts.count == 4 { bits = Int(halves[1]) }
        guard octets.count == parts.count, let length = bits, (0...32).contains(length) else {
            return nil
        }
        var address: UInt64 = 0
        for (place, octet) in octets.enumerated() {
            let shift: Int = 24 - 8 * place
            address |= UInt64(octet) << shift
        }
        let size: UInt64 = 1 << (32 - length)
        let first: UInt64 = address - address % size
        let last: UInt64 = first + size - 1
        return first...last
    }
}

extension Volume {
    public var accessRules: AccessRules { AccessRules(options) }

    /// Whether this volume may admit a client or user that `other` rejects.
    public func isMoreOpen(than other: Volume) -> Bool {
        options != other.options && !accessRules.widerKeys(than: other.accessRules).isEmpty
    }
}
