/// Rewrites `auth.allow` and `auth.reject` into a form that bricks evaluate correctly. Their subnet
/// test (GlusterFS common-utils.c, `gf_is_ip_in_net`) is only correct for /8, /16 and /24, and
/// matches every client for /32. Plain addresses and wildcards work as expected.
enum ClientAddresses {
    /// `text` is a comma-separated address list, or per directory: `/dir(host|host),/other(host)`.
    static func withoutNetworks(_ text: String) -> String {
        text.contains("/") ? mapHosts(of: text, spelledOut) : text
    }

    /// Restricts `text` to the IPv4 `ranges`. Host names are kept, as their addresses are unknown.
    static func limited(_ text: String, to ranges: [String]) -> String {
        let patterns = ranges.filter { !$0.contains(":") }.flatMap { spelledOut($0[...]) }
        let limited = mapHosts(of: text) { host in
            spelledOut(host).flatMap { common($0, with: patterns) }
        }
        // With an empty list, GlusterFS would allow or reject every client.
        return limited.isEmpty ? "127.0.0.1" : limited
    }

    /// Adds the IPv4 `ranges` to `text`, with access to the whole volume.
    static func adding(_ ranges: [String], _ text: String) -> String {
        let ranges = ranges.filter { !$0.contains(":") }
        guard !ranges.isEmpty, text != "*" else { return text }
        // The first entry of a directory is the one that counts (GlusterFS addr.c).
        guard text.hasPrefix("/") else { return ([text] + ranges).joined(separator: ",") }
        let hosts = ranges.joined(separator: "|")
        let items = text.split(separator: ",")
        guard items.contains(where: { $0.hasPrefix("/(") }) else { return text + ",/(\(hosts))" }
        return items.map { $0.hasPrefix("/(") ? "/(\(hosts)|" + $0.dropFirst(2) : String($0) }
            .joined(separator: ",")
    }

    private static func mapHosts(
        of text: String, _ map: (Substring) -> [String]
    ) -> String {
        text.split(separator: ",").compactMap { item in
            guard item.hasPrefix("/"), let open = item.firstIndex(of: "("), item.hasSuffix(")")
            else {
                let hosts = map(item)
                return hosts.isEmpty ? nil : hosts.joined(separator: ",")
            }
            let hosts = item[item.index(after: open)...].dropLast().split(separator: "|")
                .flatMap(map)
            return hosts.isEmpty ? nil : item[...open] + hosts.joined(separator: "|") + ")"
        }.joined(separator: ",")
    }

    /// Intersects `host` with `patterns`. Two wildcards are either nested or disjoint.
    private static func common(_ host: String, with patterns: [String]) -> [String] {
        let isAddress = host.utf8.allSatisfy {
            (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) || $0 == UInt8(ascii: ".")
                || $0 == UInt8(ascii: "*")
        }
        guard isAddress else { return [host] }
        return patterns.compactMap { pattern in
            if host == pattern || holds(pattern, host) { return host }
            return holds(host, pattern) ? pattern : nil
        }
    }

    private static func holds(_ wildcard: String, _ other: String) -> Bool {
        wildcard.hasSuffix("*") && other.hasPrefix(wildcard.dropLast())
    }

    /// `10.9.16.0/20` is `10.9.16.*` to `10.9.31.*`.
    private static func spelledOut(_ item: Substring) -> [String] {
        let halves = item.split(separator: "/")
        if let wildcard = halves.first, wildcard.contains("*") { return [String(wildcard)] }
        let octets = halves.first?.split(separator: ".").compactMap { UInt8($0) } ?? []
        guard halves.count == 2, octets.count == 4, let bits = Int(halves[1]),
            (1...32).contains(bits)
        else { return [String(item)] }
        let whole = (bits - 1) / 8
        let free = UInt8((1 << (8 * (whole + 1) - bits)) - 1)
        let first = octets[whole] & ~free
        return (first...(first | free)).map { octet in
            let known = (octets[..<whole] + [octet]).map(String.init).joined(separator: ".")
            return whole == 3 ? known : known + ".*"
        }
    }
}
