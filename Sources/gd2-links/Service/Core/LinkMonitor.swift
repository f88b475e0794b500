import Networks

/// This host's GlusterFS processes and their connections.
struct Inventory: Sendable {
    var processes: [GlusterProcess] = []
    var localAddresses: Set<IPAddress> = []
    /// The nodes among the connected hosts, each with the remote port of one connection. Other
    /// clients are never probed or disconnected, so their locks survive a short network fault.
    private(set) var nodes: [IPAddress: UInt16] = [:]

    /// A node is a host that serves a brick to this host, or is one of gd2-store's `peers`. It
    /// remains a node while it has any connection.
    mutating func findNodes(peers: Set<IPAddress>) {
        var found: [IPAddress: UInt16] = [:]
        for process in processes {
            for link in process.links where !localAddresses.contains(link.host) {
                if process.role != .brick {
                    found[link.host] = link.port
                } else if peers.contains(link.host) || nodes[link.host] != nil {
                    found[link.host] = found[link.host] ?? link.port
                }
            }
        }
        nodes = found
    }

    /// Changes when the process's volume gains or loses bricks, but not when clients mount it.
    func footprint(of process: GlusterProcess) -> [IPAddress: Int] {
        var counts: [IPAddress: Int] = [:]
        let links = process.role == .brick ? healer(of: process)?.links ?? [] : process.links
        for link in links { counts[link.host, default: 0] += 1 }
        return counts
    }

    /// The self-heal daemon of a brick's volume, whose connections show which bricks are online.
    func healer(of brick: GlusterProcess) -> GlusterProcess? {
        processes.first { $0.role == .healer && $0.volumes == brick.volumes }
    }
}

/// Decides which nodes to probe and which connections to close, once in each `Limits.round`.
///
///     unknown ──response──▶ reachable ◀──response── unreachable
///                               └──`unreachableAfter`──▶┘
///
/// A node that has never responded may be behind a firewall, so it is neither of the two.
struct LinkMonitor {
    struct Probe: Hashable {
        var host: IPAddress
        var port: UInt16
    }

    /// Whether bricks disconnect dead nodes.
    var releasesLocks = true

    private var lastSeen: [IPAddress: Duration] = [:]
    /// For each socket, the consecutive rounds in which it has qualified for closing.
    private var rounds: [UInt32: Int] = [:]

    mutating func probeSucceeded(_ host: IPAddress, at time: Duration) { lastSeen[host] = time }

    mutating func packetArrived(from host: IPAddress, at time: Duration) {
        if let last = lastSeen[host] { lastSeen[host] = max(last, time) }
    }

    func unreachable(now: Duration) -> Set<IPAddress> {
        Set(lastSeen.filter { now - $0.value >= Limits.unreachableAfter }.keys)
    }

    mutating func probes(for inventory: Inventory, now: Duration) -> [Probe] {
        lastSeen = lastSeen.filter { inventory.nodes[$0.key] != nil }
        var due: [Probe] = []
        for (host, port) in inventory.nodes {
            let age = lastSeen[host].map { now - $0 } ?? Limits.probeAfter
            if age >= Limits.probeAfter { due.append(Probe(host: host, port: Ports.pmap)) }
            // A kernel also drops a SYN when the port's backlog is full.
            if age >= Limits.probeAfter + Limits.round { due.append(Probe(host: host, port: port)) }
        }
        return due
    }

    /// Returns the processes that have connections to close, with only those connections.
    /// `established` has the inodes of the sockets that are still connected.
    mutating func linksToClose(in inventory: Inventory, established: Set<UInt32>, now: Duration)
        -> [GlusterProcess]
    {
        let previous = rounds
        rounds = [:]
        let dead = unreachable(now: now)
        // If no node responds, the fault is probably this host's.
        guard !dead.isEmpty, dead.count < lastSeen.count else { return [] }
        let alive = inventory.localAddresses.union(lastSeen.keys).subtracting(dead)
        var due: [GlusterProcess] = []
        var current = inventory
        for index in current.processes.indices {
            current.processes[index].links.removeAll { !established.contains($0.inode) }
        }
        for var process in current.processes where releasesLocks || process.role != .brick {
            let links = Self.dispensableLinks(of: process, in: current, alive: alive, dead: dead)
            for link in links { rounds[link.inode] = previous[link.inode, default: 0] + 1 }
            process.links = links.filter { rounds[$0.inode] == Limits.roundsToClose }
            if !process.links.isEmpty { due.append(process) }
        }
        return due
    }

    private static func dispensableLinks(
        of process: GlusterProcess, in inventory: Inventory, alive: Set<IPAddress>,
        dead: Set<IPAddress>
    ) -> [Link] {
        let links = process.links.filter { dead.contains($0.host) }
        if links.isEmpty || process.role == .healer { return links }
        let isBrick = process.role == .brick
        guard var layout = process.layout else { return [] }
        if isBrick { layout.snapdLinks = 0 }
        let online: [Link]? = isBrick ? inventory.healer(of: process)?.links : process.links
        guard layout.keepsQuorum(reachable: alive, unreachable: dead, links: online) else {
            return []
        }
        return links.filter { isBrick || layout.addresses.contains($0.host) }
    }
}
