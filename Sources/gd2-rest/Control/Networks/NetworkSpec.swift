import GD2Error
import Networks
import RESTAPI

/// A validated request to change the networks, and its result.
struct NetworkSpec {
    private static let networksMax = 64
    private static let rangesMax = 64
    /// Leaves space for a 63-byte node name within the DNS limit of 253 bytes.
    private static let hostNameBytesMax = 196

    let network: Network
    /// The network before the change. Nil if it is new.
    let before: Network?
    private(set) var networks: [Network]

    static func creating(
        _ request: NetworkReq, among map: NetworkMap
    ) throws(GD2Error) -> NetworkSpec {
        let name = try name(request.name ?? "")
        guard map[name] == nil else {
            throw GD2Error(
                .conflict,
                "network \(name) already exists; to change it, use glustercli network set \(name)")
        }
        guard map.networks.count < networksMax else {
            throw GD2Error(
                .conflict,
                "cannot create network \(name): the cluster has reached the limit of "
                    + "\(networksMax) networks"
            )
        }
        return try NetworkSpec(
            applying(request, to: Network(name: name, subnets: [])), before: nil, among: map)
    }

    static func editing(
        _ name: String, _ request: NetworkReq, among map: NetworkMap
    ) throws(GD2Error) -> NetworkSpec {
        let before = try find(name, in: map)
        if let other = request.name, try self.name(other) != before.name {
            throw GD2Error(
                .invalid, "networks cannot be renamed; delete \(name) and create \(other) instead")
        }
        return try NetworkSpec(applying(request, to: before), before: before, among: map)
    }

    private static func applying(
        _ request: NetworkReq, to network: Network
    ) throws(GD2Error) -> Network {
        var network = network
        if let subnets = request.subnets { network.subnets = try ranges(subnets) }
        if let clients = request.clients { network.clients = try ranges(clients) }
        if let tls = request.tls { network.tls = try self.tls(tls) }
        if let text = request.hostname { network.hostName = try hostName(text) }
        return network
    }

    static func find(_ name: String, in map: NetworkMap) throws(GD2Error) -> Network {
        guard let network = map[name.lowercased()] else {
            throw GD2Error(
                .notFound, "network \(name) does not exist; see glustercli network list")
        }
        return network
    }

    private init(
        _ network: Network, before: Network?, among map: NetworkMap
    ) throws(GD2Error) {
        guard !network.subnets.isEmpty else {
            throw GD2Error(
                .invalid, "network \(network.name) needs a subnet, such as 10.0.1.0/24")
        }
        guard network.subnets.count + network.clients.count <= Self.rangesMax else {
            throw GD2Error(
                .invalid,
                "network \(network.name) can have at most \(Self.rangesMax) subnets and "
                    + "client address ranges in total"
            )
        }
        let isBack = network.name == Network.back
        guard !isBack || network.tls != .optional else {
            throw GD2Error(
                .invalid,
                "TLS cannot be optional on network \"back\", which carries the traffic between "
                    + "nodes; set TLS to off or required"
            )
        }
        guard !isBack || network.hostName == nil else {
            throw GD2Error(
                .invalid,
                "cannot set a host name on network \"back\": nodes always use IP addresses on "
                    + "this network, so that heals do not depend on DNS"
            )
        }
        let others = map.networks.filter { $0.name != network.name }
        guard network.tls != .required || isBack || map.back != nil else {
            throw GD2Error(
                .conflict,
                "cannot require TLS on network \(network.name) until there is a separate network "
                    + "for traffic between nodes; create that network first, "
                    + "with the reserved name \"back\""
            )
        }
        for range in network.subnets + network.clients {
            if let other = others.first(where: { ($0.subnets + $0.clients).contains(range) }) {
                throw GD2Error(.conflict, "\(range) already belongs to network \(other.name)")
            }
        }
        self.network = network
        self.before = before
        networks = (others + [network]).sorted { $0.name < $1.name }
    }

    private static func name(_ text: String) throws(GD2Error) -> String {
        let name = text.lowercased()
        let isGood = name.utf8.allSatisfy { byte in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
                || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
        }
        guard isGood, (1...32).contains(name.utf8.count) else {
            throw GD2Error(
                .invalid, "invalid network name \"\(text)\": use 1 to 32 letters, digits, - and _")
        }
        return name
    }

    /// Returns nil if `text` is empty.
    private static func hostName(_ text: String) throws(GD2Error) -> String? {
        let fields = text.lowercased().split(whereSeparator: \.isWhitespace)
        guard let pattern = fields.first.map(String.init) else { return nil }
        let isPlain = pattern.replacing(Network.node, with: "").allSatisfy {
            $0.isASCII && ($0.isLetter || $0.isNumber) || ".-".contains($0)
        }
        guard isPlain, fields.count == 1, pattern.ranges(of: Network.node).count == 1,
            pattern.utf8.count <= hostNameBytesMax
        else {
            throw GD2Error(
                .invalid,
                "invalid host name \"\(text.prefix(hostNameBytesMax))\": expected a DNS name that "
                    + "contains {node} exactly once, such as {node}.office.example.net; "
                    + "gd2 replaces {node} with each node's name"
            )
        }
        return pattern
    }

    private static func tls(_ text: String) throws(GD2Error) -> NetworkTLS {
        guard let tls = NetworkTLS(rawValue: text.lowercased()) else {
            throw GD2Error(
                .invalid, "invalid TLS mode \"\(text)\": expected off, optional or required")
        }
        return tls
    }

    /// Returns the networks that remain after deleting `name`.
    static func deleting(_ name: String, from map: NetworkMap) throws(GD2Error) -> [Network] {
        let network = try find(name, in: map)
        if network.name == Network.back,
            let other = map.networks.first(where: { $0 != network && $0.tls == .required })
        {
            throw GD2Error(
                .conflict,
                "cannot delete network \"back\" while network \(other.name) requires TLS: "
                    + "requiring TLS from clients needs a separate network for traffic between "
                    + "nodes"
            )
        }
        return map.networks.filter { $0 != network }
    }

    /// Each string may also be a comma-separated list, as in many other tools.
    private static func ranges(_ texts: [String]) throws(GD2Error) -> [Subnet] {
        var found: [Subnet] = []
        for text in texts.flatMap({ $0.split(separator: ",") }) {
            do {
                let range = try Subnet(String(text))
                if !found.contains(range) { found.append(range) }
            } catch { throw GD2Error(.invalid, error.description) }
        }
        return found
    }
}
