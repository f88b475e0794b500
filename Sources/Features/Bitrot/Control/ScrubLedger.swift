import FeatureModel
import GlusterModel

/// When each node of a volume last finished a scrub. A scrubber forgets that when it restarts.
struct ScrubLedger: Hashable, Sendable, Codable {
    struct Entry: Hashable, Sendable, Codable {
        /// When its last scrub was seen to have ended, or when the node was first seen.
        var sinceMs: Int64
        /// As ``ScrubReport/lastTime``.
        var lastTime: String
    }

    var schema = 1
    /// By the nodes' ids.
    var nodes: [String: Entry] = [:]

    /// `reports`: of the nodes that answer.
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

    /// The nodes to start now, the longest overdue first. In each set only one scrubs, so that the
    /// disks of the others stay fast.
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
