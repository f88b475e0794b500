import Formats
import Networks

/// The replica and disperse sets of one or more volumes. A brick without copies is a set of one.
struct BrickSets: Sendable {
    /// All addresses of a brick's host.
    typealias Host = Set<IPAddress>

    struct Subvolume: Sendable {
        var bricks: [Host]
        var quorum: Int
    }

    private(set) var subvolumes: [Subvolume] = []
    private(set) var addresses: Set<IPAddress> = []
    /// A client has this many connections to snapd, on any host.
    private var snapdLinks = 0

    /// Returns nil if a host does not resolve.
    init?(_ volfiles: [Volfile], resolve: (String) -> Host?) {
        var hosts: [String: Host] = [:]
        for volfile in volfiles {
            var bricks: [String: Host] = [:]
            for xlator in volfile.xlators {
                if xlator.name.hasSuffix("-snapd-client") {
                    snapdLinks += 1
                } else if xlator.type == "protocol/client" {
                    guard let name = xlator["remote-host"], let host = hosts[name] ?? resolve(name)
                    else { return nil }
                    hosts[name] = host
                    bricks[xlator.name] = host
                    addresses.formUnion(host)
                } else if ["cluster/replicate", "cluster/disperse"].contains(xlator.type) {
                    let members = xlator.subvolumes.compactMap { bricks.removeValue(forKey: $0) }
                    subvolumes.append(Subvolume(bricks: members, quorum: Self.quorum(of: xlator)))
                }
            }
            subvolumes += bricks.values.map { Subvolume(bricks: [$0], quorum: 1) }
        }
    }

    /// Whether every set with a brick on an `unreachable` host has its quorum on `reachable` hosts.
    /// With a client's `links`, only the bricks that it is connected to count.
    func keepsQuorum(reachable: Set<IPAddress>, unreachable: Set<IPAddress>, links: [Link]?) -> Bool
    {
        let missing = links.map { missingBricks($0) } ?? [:]
        return subvolumes.allSatisfy { subvolume in
            if subvolume.bricks.allSatisfy({ $0.isDisjoint(with: unreachable) }) { return true }
            var online = 0
            for (host, count) in Self.counts(subvolume.bricks)
            where host.isDisjoint(with: unreachable) && !host.isDisjoint(with: reachable) {
                // A socket does not identify its brick, so a missing one counts against every set.
                online += max(0, count - missing[host, default: 0])
            }
            return online >= subvolume.quorum
        }
    }

    private func missingBricks(_ links: [Link]) -> [Host: Int] {
        let linksTo = Self.counts(links.map(\.host))
        var missing: [Host: Int] = [:]
        for (host, bricks) in Self.counts(subvolumes.flatMap(\.bricks)) {
            let count = host.reduce(0) { $0 + linksTo[$1, default: 0] }
            // Surplus connections belong to an old graph, and could hide any missing brick.
            missing[host] = count > bricks + snapdLinks ? bricks : max(0, bricks - count)
        }
        return missing
    }

    /// At least a majority, whatever the options allow. Otherwise both sides of a short partition
    /// would continue, and cause a split-brain that waiting would have avoided.
    private static func quorum(of xlator: Xlator) -> Int {
        let size = xlator.subvolumes.count
        let redundancy = xlator["redundancy"].flatMap { UInt8($0) }.map { Int($0) } ?? size
        let configured = xlator["quorum-count"].flatMap { Int($0) } ?? 0
        return max(size / 2 + 1, size - redundancy, configured)
    }

    private static func counts<Key: Hashable>(_ keys: [Key]) -> [Key: Int] {
        keys.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }
}
