import Networks

/// The node's firewall. Tests substitute a fake.
protocol HostFirewall {
    func zone(of interface: String) throws(FirewalldError) -> String
    func sources() throws(FirewalldError) -> [String: [String]]
    func entries(ofIPSet name: String) throws(FirewalldError) -> [String]
    func isOpen(_ port: Int, in zone: String) throws(FirewalldError) -> Bool
    /// Returns false if the port was already open.
    func open(_ port: Int, in zone: String) throws(FirewalldError) -> Bool
    func close(_ port: Int, in zone: String) throws(FirewalldError) -> Bool
}

extension Firewalld: HostFirewall {}

/// Updates the firewall from the ports that gd2 has opened to the ports that it needs.
struct FirewallChange {
    struct Place: Sendable {
        var port: Int
        /// The interfaces that connections arrive on.
        var interfaces: [String]
        /// The subnets that need the port. Empty if the cluster has no networks.
        var subnets: [String] = []
    }

    struct Opening: Hashable, Codable, Sendable {
        var zone: String
        var port: Int
    }

    let places: [Place]
    /// The ports that gd2-brickd opened. It never closes any other port.
    let opened: Set<Opening>
    /// The ports that the last successful update required, or nil if they are unknown.
    let last: Set<Opening>?
    /// The addresses of all nodes, which select source zones for a port without subnets.
    var nodes: [String] = []
    /// False if some needed ports are unknown. No port is closed then.
    var isComplete = true

    func execute(
        on firewall: some HostFirewall
    ) throws(FirewalldError) -> (opened: Set<Opening>, wanted: Set<Opening>) {
        var zones: [String: String] = [:]
        for interface in Set(places.flatMap(\.interfaces)) {
            zones[interface] = try firewall.zone(of: interface)
        }
        let bySource = try sourceZones(on: firewall)
        let wanted = Set(
            places.flatMap { place in
                (place.interfaces.compactMap { zones[$0] } + bySource[place.subnets, default: []])
                    .map {
                        Opening(zone: $0, port: place.port)
                    }
            })
        // A firewalld reload closes all of these ports, so checking one is enough.
        var isWhole = last != nil
        if isWhole, let one = opened.first { isWhole = try firewall.isOpen(one.port, in: one.zone) }
        var now = isComplete ? opened.intersection(wanted) : opened
        for opening in wanted.subtracting(isWhole ? last ?? [] : [])
        where try firewall.open(opening.port, in: opening.zone) {
            now.insert(opening)
        }
        for opening in opened.subtracting(now) {
            _ = try firewall.close(opening.port, in: opening.zone)
        }
        return (now, wanted)
    }

    /// Returns the zones whose sources overlap each place's subnets. firewalld matches a packet's
    /// source before its interface (firewalld.zones(5)).
    private func sourceZones(on firewall: some HostFirewall) throws(FirewalldError) -> [[String]:
        [String]]
    {
        var bound: [String: [Subnet]] = [:]
        // Sources in these two zones are banned, and an open port would admit them.
        for (zone, sources) in try firewall.sources() where zone != "drop" && zone != "block" {
            for source in sources {
                let entries =
                    source.hasPrefix("ipset:")
                    ? try firewall.entries(ofIPSet: String(source.trimmingPrefix("ipset:")))
                    : [source]
                bound[zone, default: []] += Self.subnets(entries)
            }
        }
        guard !bound.isEmpty else { return [:] }
        return Set(places.map(\.subnets)).reduce(into: [:]) { zones, subnets in
            let needed = Self.subnets(subnets.isEmpty ? nodes : subnets)
            zones[subnets] = bound.filter { _, sources in
                sources.contains { source in
                    needed.contains { $0.contains(source.address) || source.contains($0.address) }
                }
            }.map(\.key)
        }
    }

    /// Skips host names and MAC addresses.
    private static func subnets(_ texts: [String]) -> [Subnet] {
        texts.compactMap { try? Subnet($0) }
    }
}
