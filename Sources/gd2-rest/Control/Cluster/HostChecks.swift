import EventLoops
import Feature
import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreMirror

/// Queries each node's clock synchronization and configuration files, and has the next node test
/// its ports.
struct HostChecks: Sendable {
    struct Found: Sendable {
        /// Nil if unknown.
        var isClockSynchronized: Bool?
        var blocked: [HealthFacts.BlockedPort] = []
        var ignoredFiles: [String] = []
        var hasTimedOut = false
    }

    /// A port that other nodes must reach, at an address in a network that both nodes share.
    struct Target: Sendable {
        var port: PeerPort
        var use: String
    }

    let bricks: NodeBricks
    let state: ClusterState

    /// Returns the results by node name.
    func all() async -> [String: Found] {
        let peers = Set(state.peers.keys)
        let start = bricks.local.clock.now()
        async let clocks = bricks.query(HostCalls.clock, true, on: peers, within: wait)
        async let files = bricks.query(HostCalls.ignoredFiles, true, on: peers, within: wait)
        let ports = await bricks.query(FirewallCalls.ports, true, on: peers, within: wait)
        let failed = Self.failed(await clocks) + Self.failed(await files) + Self.failed(ports)
        // The error code of a timeout depends on where the call was waiting.
        let hasWaited = bricks.local.clock.now() - start > wait * 0.8
        var found = await blocked(ports.compactMapValues { try? $0.get() })
        for peer in failed where hasWaited { found[peer, default: Found()].hasTimedOut = true }
        for case (let peer, .success(let isKept?)) in await clocks {
            found[peer, default: Found()].isClockSynchronized = isKept
        }
        for case (let peer, .success(let paths)) in await files {
            found[peer, default: Found()].ignoredFiles = paths
        }
        let named = found.compactMap { id, found in state.peers[id].map { ($0.name, found) } }
        return Dictionary(named) { first, _ in first }
    }

    /// A call to a gd2-brickd that is down takes all of this time.
    private var wait: Duration { bricks.local.isHostBusy() ? Limits.busyWait : Limits.healthWait }

    /// Older versions lack some of the queries, and return `conflict`.
    private static func failed<Answer>(_ results: [PeerID: Result<Answer, GD2Error>]) -> [PeerID] {
        results.compactMap { peer, result -> PeerID? in
            guard case .failure(let error) = result, error.code != .conflict else { return nil }
            return peer
        }
    }

    private func blocked(_ ports: [PeerID: [FirewallPort]]) async -> [PeerID: Found] {
        let answering = ports.keys.sorted().compactMap { state.peers[$0] }
        guard answering.count > 1 else { return [:] }
        let places: [PeerID: Int] = Dictionary(
            uniqueKeysWithValues: answering.enumerated().map { ($0.element.id, $0.offset) })
        return await bricks.fanOut(to: Set(places.keys)) { id -> Found in
            guard let place = places[id] else { return Found() }
            let other = answering[(place + 1) % answering.count]
            let targets = Self.targets(
                ports[id] ?? [], of: answering[place], from: other, in: state.networks)
            // A blocked port is detected only by a timeout, so allow extra time.
            let answers = await bricks.query(
                HostCalls.blocked, targets.map(\.port), on: [other.id],
                within: wait + Limits.portTrial)
            let blocked = Set((try? answers[other.id]?.get()) ?? [])
            let found: [HealthFacts.BlockedPort] = targets.filter { blocked.contains($0.port) }
                .map { .init(address: "\($0.port)", use: $0.use, from: other.name) }
            return Found(blocked: found, hasTimedOut: !Self.failed(answers).isEmpty)
        }
    }

    static func targets(
        _ ports: [FirewallPort], of peer: Peer, from other: Peer, in map: NetworkMap
    ) -> [Target] {
        ports.flatMap { port -> [Target] in
            guard !port.networks.isEmpty else {
                return peer.addresses.prefix(1).map {
                    Target(port: PeerPort(host: $0, port: port.port), use: port.use)
                }
            }
            return map.networks.filter { port.networks.contains($0.name) }.compactMap { network in
                guard map.anyAddress(of: other, in: network) != nil,
                    let address = map.anyAddress(of: peer, in: network)
                else { return nil }
                return Target(
                    port: PeerPort(host: "\(address)", port: port.port), use: port.use)
            }
        }
    }
}

extension HealthFacts {
    mutating func add(_ hosts: [String: HostChecks.Found]) {
        for index in nodes.indices {
            guard let found = hosts[nodes[index].name] else { continue }
            nodes[index].isClockSynchronized = found.isClockSynchronized
            nodes[index].blockedPorts = found.blocked
            nodes[index].ignoredFiles = found.ignoredFiles
        }
    }

    /// Returns the nodes whose checks timed out, except those that are known to be out of service.
    func uncheckedNodes(_ hosts: [String: HostChecks.Found]) -> [String] {
        let withoutBrickd = nodesWithoutBrickd
        return nodes.filter { $0.outage == nil && !$0.isInMaintenance }.map(\.name)
            .filter { hosts[$0]?.hasTimedOut == true && !withoutBrickd.contains($0) }
    }
}
