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
    var snapdLinks = 0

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
        let bricks = Self.counts(subvolumes.flatMap(\.bricks))
        var ports: [Host: [UInt16]] = [:]
        for host in bricks.keys {
            ports[host] = links.filter { host.contains($0.host) }.map(\.port)
        }
        var connected: [Host: Int] = ports.mapValues { $0.count }
        // An idle client keeps its old graph, and with it a second connection to each brick.
        if Self.surplus(connected, over: bricks) > snapdLinks {
            connected = ports.mapValues { Set($0).count }
        }
        let surplus = Self.surplus(connected, over: bricks)
        // The layout is out of date.
        if surplus > snapdLinks { return bricks }
        // A connection to snapd that does not stand out may be hiding a missing brick.
        let elsewhere = links.filter { !addresses.contains($0.host) }.count
        let hidden = max(0, snapdLinks - surplus - elsewhere)
        var missing: [Host: Int] = [:]
        for (host, count) in bricks {
            let certain: Int = connected[host, default: 0] - hidden
            missing[host] = max(0, count - certain)
        }
        return missing
    }

    private static func surplus(_ connected: [Host: Int], over bricks: [Host: Int]) -> Int {
        var total = 0
        for (host, count) in connected { total += max(0, count - bricks[host, default: 0]) }
        return total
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
