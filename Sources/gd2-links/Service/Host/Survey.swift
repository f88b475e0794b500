import Logging
import Networks

/// Keeps the inventory current. Layouts are fetched in advance, because a node's failure can also
/// take down the name server or the store.
struct Survey {
    private struct Key: Hashable {
        var pid: Int32
        var volumes: [String]
    }

    private struct Fetch {
        var layout: BrickSets?
        var time: Duration
        /// The process's `footprint` at that time, or nil if the fetch failed.
        var footprint: [IPAddress: Int]?

        var hasFailed: Bool { footprint == nil }
    }

    private(set) var inventory = Inventory()
    private let log: Logger
    private var inodes: Set<UInt32> = []
    private var fetches: [Key: Fetch] = [:]

    init(log: Logger) { self.log = log }

    mutating func update(unreachable: Set<IPAddress>, now: Duration) {
        guard let sockets = TCPSocket.all() else { return }
        if Set(sockets.keys) != inodes {
            inodes = Set(sockets.keys)
            inventory.processes = ProcessScan.processes(with: sockets)
            inventory.localAddresses = Set(sockets.values.map(\.local))
            let peers = sockets.values.filter {
                $0.localPort == Ports.store || $0.remotePort == Ports.store
            }
            inventory.findNodes(peers: Set(peers.map(\.remote)))
        }
        var current: [Key: Fetch] = [:]
        let nodes = inventory.nodes
        for (index, process) in inventory.processes.enumerated() where process.role != .healer {
            guard process.links.contains(where: { nodes[$0.host] != nil }) else { continue }
            let key = Key(pid: process.pid, volumes: process.volumes)
            let fetch = refreshed(fetches[key], of: process, unreachable: unreachable, now: now)
            current[key] = fetch
            inventory.processes[index].layout = fetch.layout
        }
        fetches = current
    }

    private func refreshed(
        _ last: Fetch?, of process: GlusterProcess, unreachable: Set<IPAddress>, now: Duration
    ) -> Fetch {
        let current = inventory.footprint(of: process)
        if let last {
            let isAffected = process.links.contains { unreachable.contains($0.host) }
            let period = isAffected || !last.hasFailed ? Limits.layoutAge : Limits.layoutRetry
            guard isAffected || last.footprint != current, now - last.time >= period else {
                return last
            }
        }
        let layout = LayoutFetch.layout(of: process, avoiding: unreachable)
        if layout != nil, last?.layout == nil {
            log.info("watching connections", metadata: process.metadata)
        } else if last == nil {
            log.warning("failed to get the volume's layout", metadata: process.metadata)
        }
        return Fetch(
            layout: layout ?? last?.layout, time: now, footprint: layout == nil ? nil : current)
    }
}

extension GlusterProcess {
    var metadata: Logger.Metadata {
        ["pid": "\(pid)", "role": "\(role)", "volume": .string(volumes.joined(separator: ","))]
    }
}
