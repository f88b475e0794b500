public import GlusterModel

/// Assigns each role to one healthy node, balanced so that no role could move to a node with two
/// fewer roles. Ties go to the zone with fewer roles. The same input gives the same plan on all
/// nodes.
public struct RolePlanner: Sendable {
    private let excluded: Set<PeerID>
    private let zones: [PeerID: String]
    private var choices: [RoleChoice] = []
    private var load: [PeerID: Int] = [:]
    private var zoneLoad: [String: Int] = [:]

    /// An `excluded` node only gets roles that no other node can take.
    public init(excluded: Set<PeerID> = [], zones: [PeerID: String] = [:]) {
        self.excluded = excluded
        self.zones = zones
    }

    /// Returns the assignments in the order of `demands`.
    public func plan(
        _ demands: [RoleDemand], isHealthy: (VolumeID, Brick) -> Bool
    ) -> [RoleChoice] {
        var planner = self
        planner.choices = demands.map { demand in
            candidates(for: demand, healthy: demand.bricks.filter { isHealthy(demand.volume, $0) })
        }
        for tenure in RoleDemand.Tenure.allCases {
            let roles = demands.indices.filter {
                demands[$0].tenure == tenure && planner.choices[$0].owner != nil
            }
            planner.assign(roles)
            planner.balance(roles)
        }
        return planner.choices
    }

    /// Picks `count` nodes from `healthy` for light cluster-wide work, spread across zones.
    public func workers(_ count: Int, among healthy: Set<PeerID>) -> [PeerID] {
        let willing = healthy.subtracting(excluded)
        var taken: [String?: Int] = [:]
        let ranked = (willing.isEmpty ? healthy : willing).sorted().map { peer in
            taken[zones[peer], default: 0] += 1
            return (taken[zones[peer]] ?? 0, peer)
        }
        return ranked.sorted(by: <).prefix(count).map(\.1)
    }

    private func candidates(for demand: RoleDemand, healthy: [Brick]) -> RoleChoice {
        var seen: Set<PeerID> = []
        let holderFirst = healthy.filter { $0.index == demand.holder } + healthy
        let all = holderFirst.filter { seen.insert($0.peer).inserted }
        let willing = all.filter { !excluded.contains($0.peer) }
        let reason: RoleChoice.Reason =
            switch willing.count {
            case 0: all.isEmpty ? .noCandidate : .onlyExcluded
            case 1: .onlyChoice
            default: willing[0].index == demand.holder ? .kept : .spread
            }
        return RoleChoice(demand: demand, order: willing.isEmpty ? all : willing, reason: reason)
    }

    /// Assigns roles to their current holders first, then the roles with the fewest candidates.
    private mutating func assign(_ roles: [Int]) {
        var open: [Int] = []
        for role in roles {
            let choice = choices[role]
            if choice.order[0].index == choice.demand.holder {
                count(choice.order[0].peer, 1)
            } else {
                open.append(role)
            }
        }
        for role in open.sorted(by: { choices[$0].order.count < choices[$1].order.count }) {
            let best = choices[role].order.map(\.peer).min { cost($0) < cost($1) }
            if let best { give(role, to: best) }
        }
    }

    private func cost(_ peer: PeerID) -> (Int, Int) {
        (load[peer] ?? 0, zones[peer].flatMap { zoneLoad[$0] } ?? 0)
    }

    private mutating func count(_ peer: PeerID, _ change: Int) {
        load[peer, default: 0] += change
        if let zone = zones[peer] { zoneLoad[zone, default: 0] += change }
    }

    private mutating func give(_ role: Int, to peer: PeerID) {
        let order = choices[role].order
        choices[role].order = order.filter { $0.peer == peer } + order.filter { $0.peer != peer }
        count(peer, 1)
    }

    /// Passes roles along chains of nodes, from the busiest on (Harvey, Ladner, Lovász and Tamir,
    /// "Semi-matchings for bipartite graphs and load balancing").
    private mutating func balance(_ roles: [Int]) {
        var owned = Dictionary(grouping: roles) { choices[$0].order[0].peer }
        var open = Set(roles.flatMap { choices[$0].order.map(\.peer) })
        while let busiest = open.max(by: { (load[$0] ?? 0, $0) < (load[$1] ?? 0, $1) }) {
            let (reached, end) = search(from: busiest, owned, among: open)
            guard var peer = end else {
                open.subtract(reached.keys)
                open.remove(busiest)
                continue
            }
            while let role = reached[peer] {
                let giver = choices[role].order[0].peer
                count(giver, -1)
                give(role, to: peer)
                if choices[role].reason == .kept { choices[role].reason = .spread }
                owned[giver]?.removeAll { $0 == role }
                owned[peer, default: []].append(role)
                peer = giver
            }
        }
    }

    /// Returns the nearest node with two fewer roles than `start`, and the role through which each
    /// node on the way was reached.
    private func search(
        from start: PeerID, _ owned: [PeerID: [Int]], among open: Set<PeerID>
    ) -> (reached: [PeerID: Int], end: PeerID?) {
        var (reached, queue) = ([PeerID: Int](), [start][...])
        let limit = (load[start] ?? 0) - 2
        while let giver = queue.popFirst() {
            for role in owned[giver] ?? [] {
                for brick in choices[role].order.dropFirst()
                where brick.peer != start && open.contains(brick.peer) && reached[brick.peer] == nil
                {
                    reached[brick.peer] = role
                    if load[brick.peer] ?? 0 <= limit { return (reached, brick.peer) }
                    queue.append(brick.peer)
                }
            }
        }
        return (reached, nil)
    }
}
