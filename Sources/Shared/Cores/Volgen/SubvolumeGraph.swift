public import Formats
public import GlusterModel
import VolumeOptions

/// The configuration of a graph's protocol clients.
public struct Connection {
    /// The trusted clients' name and password.
    var hasCredentials: Bool
    var sendsGroups: Bool
    /// Whether the option map applies. It does not for a client of a single local brick.
    var hasMap: Bool

    public init(hasCredentials: Bool, sendsGroups: Bool, hasMap: Bool = true) {
        self.hasCredentials = hasCredentials
        self.sendsGroups = sendsGroups
        self.hasMap = hasMap
    }
}

extension GraphBuilder {
    /// Adds everything below DHT, and returns the names of DHT's children.
    mutating func addSubvolumes(
        over connection: Connection, sharesReadAhead: Bool = false
    ) throws(VolgenError) -> [String] {
        try addProtocolClients(connection)
        return addReadAheadOfDirectories(
            over: try addClusters(),
            sharesLimit: sharesReadAhead && isOn("performance.readdir-ahead"))
    }

    /// One connection for each brick and, after each set, one for the thin arbiter.
    public mutating func addProtocolClients(_ connection: Connection) throws(VolgenError) {
        for set in volume.topology.subvolumes {
            for brick in set { add(try protocolClient(to: brick, connection)) }
            guard let arbiter = volume.topology.thinArbiter, let name = thinArbiterName(of: set)
            else { continue }
            var client = protocolClient(
                name, to: try host(of: arbiter), arbiter.path.description, connection)
            // On a cluster node, the port changes at each start, and clients get it from gd2-pmap.
            if case .elsewhere = arbiter {
                client["remote-port"] = self.set("client.ta-brick-port")
            }
            add(client)
        }
    }

    public func protocolClient(
        to brick: Brick, _ connection: Connection
    ) throws(VolgenError) -> Xlator {
        protocolClient(
            clientName(brick), to: try host(of: brick), brick.path.description,
            connection)
    }

    /// If `host` is nil, the client connects to its volfile server.
    func protocolClient(
        _ name: String, to host: String?, _ subvolume: String, _ connection: Connection
    ) -> Xlator {
        var client = Xlator(name, "protocol/client")
        client["ping-timeout"] = "42"
        client["remote-host"] = host
        client["remote-subvolume"] = subvolume
        client["transport-type"] = "tcp"
        client["transport.address-family"] = set("transport.address-family")
        if connection.hasCredentials {
            client["username"] = context.credentials.username
            client["password"] = context.credentials.password
        }
        if isOn("client.ssl") || context.tls.isClients {
            client["transport.socket.ssl-enabled"] = "true"
        }
        applyTLS(to: &client)
        if context.tls.isClients { applyCertificate(to: &client) }
        // Clients do not need to send groups if the bricks resolve them.
        // Only glusterd 10 writes the default (glusterd-volgen.c, `client_graph_builder`).
        let usual = release == .v10 ? "true" : nil
        let groups = isOn("server.manage-gids") ? "false" : written("client.send-gids") ?? usual
        if connection.hasMap {
            var forced: [String: String] = [:]
            if connection.sendsGroups { forced["client.send-gids"] = groups }
            if context.tls.isClients { forced["client.ssl"] = "on" }
            applyMap(to: &client, forced: forced)
        }
        return client
    }

    /// Adds the replicate or disperse xlators over the clients, and returns DHT's children.
    public mutating func addClusters(asHealer: Bool = false) throws(VolgenError) -> [String] {
        var names: [String] = []
        for (number, set) in volume.topology.subvolumes.enumerated() {
            let clients = set.map(clientName)
            var cluster: Xlator
            switch volume.topology.layout {
            case .distribute:
                names += clients
                continue
            case .replicate(_, let arbiter):
                cluster = try replicate(number, of: set, clients)
                if arbiter { cluster["arbiter-count"] = "1" }
            case .disperse(_, let redundancy):
                cluster = Xlator(
                    "\(name)-disperse-\(number)", "cluster/disperse", subvolumes: clients)
                cluster["redundancy"] = String(redundancy)
            }
            applyMap(to: &cluster, asHealer: asHealer)
            if asHealer {
                cluster["iam-self-heal-daemon"] = "yes"
            } else if let quorum = volume.raisedQuorum(of: set) {
                cluster["quorum-type"] = "fixed"
                cluster["quorum-count"] = String(quorum)
            }
            add(cluster)
            names.append(cluster.name)
        }
        return names
    }

    private func replicate(
        _ number: Int, of set: ArraySlice<Brick>, _ clients: [String]
    ) throws(VolgenError) -> Xlator {
        var (subvolumes, pending) = (clients, clients)
        let arbiter = volume.topology.thinArbiter
        if arbiter != nil, let name = thinArbiterName(of: set) {
            subvolumes.append(name)
            // One thin arbiter serves many volumes, so its xattrs include the volume ID.
            pending.append("\(name).\(volume.id)")
        }
        var cluster = Xlator(
            "\(name)-replicate-\(number)", "cluster/replicate", subvolumes: subvolumes)
        cluster["afr-pending-xattr"] = pending.joined(separator: ",")
        cluster["volume-id"] = volume.id.description
        if let arbiter { cluster["thin-arbiter"] = "\(try host(of: arbiter)):\(arbiter.path)" }
        return cluster
    }

    /// A snapshot keeps its origin's client names, because the xattrs on its bricks contain them.
    private var clientsName: String { context.snapshot?.origin.description ?? name }

    private func clientName(_ brick: Brick) -> String { "\(clientsName)-client-\(brick.index)" }

    /// Its number is the one that the set's last brick leaves free.
    private func thinArbiterName(of set: ArraySlice<Brick>) -> String? {
        set.map(\.index).max().map { "\(clientsName)-ta-\($0 + 1)" }
    }

    /// With parallel readdir, each child of DHT gets its own readdir-ahead xlator.
    mutating func addReadAheadOfDirectories(
        over children: [String], sharesLimit: Bool
    ) -> [String] {
        guard isOn("performance.parallel-readdir") else { return children }
        return children.enumerated().map { number, child in
            var xlator = Xlator(
                "\(name)-readdir-ahead-\(number)", "performance/readdir-ahead",
                subvolumes: [child])
            xlator["performance.readdir-ahead"] = "on"
            applyMap(to: &xlator)
            if sharesLimit, let limit = sharedReadAheadLimit(children.count) {
                xlator["rda-cache-limit"] = "\(limit)B"
                let request = value("performance.rda-request-size").flatMap(OptionKind.size)
                if Double(limit) < request ?? 0 { xlator["rda-request-size"] = "\(limit)B" }
            }
            add(xlator)
            return xlator.name
        }
    }

    /// Returns each child's share, in bytes, of the mount's cache limit. glusterd only divides the
    /// limit in the volfiles of mounts.
    private func sharedReadAheadLimit(_ children: Int) -> UInt64? {
        guard children > 1, let text = value("performance.rda-cache-limit"),
            let bytes = OptionKind.size(text)
        else { return nil }
        // Each subvolume's share of the cache must hold one request of the minimum size.
        return max(UInt64(bytes) / UInt64(children), 4_096)
    }
}
