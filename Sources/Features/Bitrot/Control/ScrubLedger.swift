import FeatureModel
import GlusterModel

/// Records when each node of a volume last finished a scrub. A scrubber loses this on restart.
struct ScrubLedger: Hashable, Sendable, Codable {
    struct Entry: Hashable, Sendable, Codable {
        /// When the last scrub was observed to finish, or when the node was first seen.
        var sinceMs: Int64
        /// As ``ScrubReport/lastTime``.
        var lastTime: String
    }

    var schema = 1
    /// Keyed by peer ID.
    var nodes: [String: Entry] = [:]

    /// `reports` contains only the nodes that responded.
    mutating func note(_ reports: [PeerID: ScrubReport], of volume: Volume, nowMs: Int64) {
        let peers = Set(volume.topology.bricks.map(\.peer.description))
        nodes = nodes.filter { peers.contains($0.key) }
        for (peer, report) in reports {
            let known = nodes["\(peer)"]
            let hasEnded = !report.lastTime.isEmpty && report.lastTime != known?.lastTime
            guard known == nil || hasEnded else { continue }
            nodes["\(peer)"] = Entry(sinceMs: nowMs, lastTime: report.lastTime)
        }
    }

    /// Returns the nodes that should start a scrub now, most overdue first. Only one node per set
    /// scrubs at a time, so that the disks of the other nodes stay fast.
    func due(_ reports: [PeerID: ScrubReport], of volume: Volume, nowMs: Int64) -> [PeerID] {
        let latest = nowMs - BitrotOption.scrubSeconds(of: volume) * 1_000
        let overdue = reports.keys.compactMap { peer in
            nodes["\(peer)"].flatMap { $0.sinceMs <= latest ? ($0.sinceMs, peer) : nil }
        }
        let sets = volume.topology.subvolumes.map { Set($0.map(\.peer)) }
        var busy = Set(reports.filter(\.value.isRunning).keys)
        return overdue.sorted(by: <).map(\.1).filter { peer in
            !sets.contains { $0.contains(peer) && !$0.isDisjoint(with: busy) }
                && busy.insert(peer).inserted
        }
    }
}
