import CLIClient
import RESTAPI

/// Formats nodes for display.
enum PeerText {
    static func status(_ peers: [PeerInfo], isWide: Bool = false) -> String {
        let hasNetworks = peers.contains { $0.networks != nil }
        return Table(
            headers: ["NAME", "ID", "ROLE", "REACHABLE", "CLOCK SKEW", "LAST SEEN", "REASON"]
                + (hasNetworks ? ["NETWORKS"] : []),
            rows: peers.map { peer in
                [
                    peer.name, peer.id, role(peer) ?? "-",
                    peer.isSelf == true
                        ? "yes (this node)"
                        : peer.slow == true ? "slow" : peer.online ? "yes" : "no",
                    peer.isSelf == true ? "-" : peer.clockSkewMs.map(skew) ?? "-",
                    peer.isSelf == true
                        ? "-"
                        : peer.heardSecondsAgo.map { "\(TimeText.short($0)) ago" } ?? "-",
                    peer.message ?? "-",
                ] + (hasNetworks ? [networks(peer)] : [])
            }
        ).widened(
            if: isWide, ["VERSION", "ADDRESSES"],
            peers.map { [$0.version ?? "-", $0.peerAddresses.joined(separator: ",")] }
        ).text
            + peers.flatMap { peer in
                (resting(peer) + left(peer) + fences(peer)).map { "\(peer.name): \($0)\n" }
            }.joined()
    }

    /// The API's value `client` would suggest a GlusterFS client.
    private static func role(_ peer: PeerInfo) -> String? {
        peer.role == "client" ? "non-voter" : peer.role
    }

    private static func networks(_ peer: PeerInfo) -> String {
        let known = (peer.networks ?? [:]).sorted { $0.key < $1.key }
        return known.isEmpty ? "-" : known.map { "\($0.key)=\($0.value)" }.joined(separator: " ")
    }

    private static func resting(_ peer: PeerInfo) -> [String] {
        guard peer.maintenance == true else { return [] }
        return [
            "in maintenance; to start its bricks again, "
                + "run glustercli peer maintenance exit \(peer.name)"
        ]
    }

    /// Describes the volumes that were changed while the node was unreachable.
    private static func fences(_ peer: PeerInfo) -> [String] {
        (peer.fences ?? []).map { fence in
            "fenced because the node was unreachable when \(fence.by) changed volume "
                + "\(fence.volume) at \(fence.since) (job \(fence.job)). Before you start the "
                + "node, make sure that it can reach the other nodes; otherwise, it could serve "
                + "the volume with an outdated brick list"
        }
    }

    /// Describes the cleanup that the node has not finished.
    private static func left(_ peer: PeerInfo) -> [String] {
        (peer.leftToClean ?? []).map { left in
            let since = left.since.map { ", pending since \($0)" } ?? ""
            let bricks = "\(left.bricks.joined(separator: ", ")) of volume \(left.volume)"
            let state =
                peer.online
                ? "has not finished cleaning up \(bricks)"
                : "will clean up \(bricks) when the node is back online"
            return "\(state) (job \(left.job)\(since))"
        }
    }

    static func list(_ peers: [PeerInfo]) -> String {
        Table(
            headers: ["ID", "NAME", "ONLINE", "ADDRESSES"],
            rows: peers.map {
                [
                    $0.id, $0.name, $0.online ? "yes" : "no",
                    $0.clientAddresses.joined(separator: ","),
                ]
            }
        ).text
    }

    static func show(_ peer: PeerInfo) -> String {
        var lines = [
            ("Name", peer.name), ("ID", peer.id), ("Online", peer.online ? "yes" : "no"),
            ("Role", role(peer) ?? "unknown"), ("Zone", peer.zone ?? "-"),
            ("Addresses", peer.peerAddresses.joined(separator: ", ")),
            ("Client addresses", peer.clientAddresses.joined(separator: ", ")),
        ]
        for (name, address) in (peer.networks ?? [:]).sorted(by: { $0.key < $1.key }) {
            lines.append(("Network", "\(name) \(address)"))
        }
        if let version = peer.version { lines.append(("Version", version)) }
        if peer.isSelf != true {
            if let skewMs = peer.clockSkewMs { lines.append(("Clock skew", skew(skewMs))) }
            if let ago = peer.heardSecondsAgo {
                lines.append(("Last seen", "\(TimeText.short(ago)) ago"))
            }
        }
        if let message = peer.message { lines.append(("Reason", message)) }
        lines += left(peer).map { ("Cleanup", $0) }
        lines += fences(peer).map { ("Fence", $0) }
        for (key, value) in peer.metadata.sorted(by: { $0.key < $1.key })
        where !key.hasPrefix("_") {
            lines.append(("Metadata", "\(key)=\(value)"))
        }
        return lines.map { "\($0.0): \($0.1)\n" }.joined()
    }

    static func tokens(_ tokens: [TokenInfo]) -> String {
        Table(
            headers: ["ID", "CREATED", "EXPIRES", "USES LEFT"],
            rows: tokens.map {
                [$0.id, TimeText.utc($0.created), TimeText.utc($0.expires), "\($0.usesLeft)"]
            }
        ).text
    }

    /// Formats a clock skew with its sign. Positive means that the node's clock is ahead.
    static func skew(_ ms: Int64) -> String {
        let size = ms.magnitude
        let sign = ms < 0 ? "-" : "+"
        return size < 1_000
            ? "\(sign)\(size) ms" : "\(sign)\(size / 1_000).\(size % 1_000 / 100) s"
    }
}
