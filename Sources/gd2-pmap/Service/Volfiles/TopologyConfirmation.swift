import BrickAPI
import GD2Error
import GlusterModel
import Logging
import Membership
import StoreAPI
import StoreMirror
import Synchronization

/// While the mirror is stale, protects clients from an outdated topology and from a premature "no
/// such volume". It queries the nodes that have bricks of the volume, through gd2-store, to confirm
/// that this node's topology is the latest.
final class TopologyConfirmation: Sendable {
    private struct State {
        var topologies = TopologyGuard()
        var waitersCount = 0
    }

    private let volfiles: VolfileServer
    private let mirror: StoreMirror
    private let cluster: ClusterClient
    private let boot: BootPhase
    private let log: Logger
    private let clock = ContinuousClock()
    private let began = ContinuousClock.now
    private let state = Mutex(State())

    init(
        volfiles: VolfileServer, mirror: StoreMirror, cluster: ClusterClient, boot: BootPhase,
        log: Logger
    ) {
        self.volfiles = volfiles
        self.mirror = mirror
        self.cluster = cluster
        self.boot = boot
        self.log = log
    }

    private var now: Duration { clock.now - began }

    private var freshness: TopologyGuard.Freshness {
        if isCurrent { return .current }
        // The mirror is current again, but the served state has not been updated yet.
        guard case .stale(let age) = mirror.view.freshness else { return .stale(age: nil) }
        return .stale(age: age)
    }

    var isCurrent: Bool { volfiles.currentLosses.map(mirror.isCurrent) ?? false }

    /// Whether the volfile may be served without waiting for anything.
    func allow(_ volfile: String) -> Bool {
        if isCurrent { return true }
        guard let topology = volfiles.clientTopology(volfile) else {
            return volfiles.knows(volfile)
        }
        let (freshness, now) = (freshness, now)
        return state.withLock { $0.topologies.allows(topology, freshness: freshness, now: now) }
    }

    /// Queries other nodes, waits briefly, and returns whether the volfile may be served. At boot,
    /// this node's own mounts have no other server, so they wait until other nodes are up too.
    func confirm(_ volfile: String, isLocal: Bool) async -> Bool {
        let hasCapacity = state.withLock { state in
            guard state.waitersCount < Limits.topologyWaitersMax else { return false }
            state.waitersCount += 1
            return true
        }
        defer { if hasCapacity { state.withLock { $0.waitersCount -= 1 } } }
        await waitUntilKnown(volfile, until: now + (hasCapacity ? Limits.unknownWait : .zero))
        let end = now + (hasCapacity ? Limits.topologyWait : .zero)
        let last = isLocal && hasCapacity ? max(end, now + boot.left) : end
        while let topology = volfiles.clientTopology(volfile) {
            let (freshness, now) = (freshness, now)
            let verdict = state.withLock { state in
                state.topologies.decide(on: topology, freshness: freshness, now: now)
            }
            switch verdict {
            case .serve: return true
            case .ask(let peers):
                let answers = await ask(peers, about: topology.volume)
                let end = self.now
                state.withLock { $0.topologies.answered(topology, by: answers, now: end) }
            case .wait:
                if now >= end { refused(topology) }
                guard now < last else { return false }
                do { try await Task.sleep(for: Limits.topologyCheckEvery) } catch { return false }
            }
        }
        return true
    }

    /// A volume that was created just before a restart may be missing from the cached view.
    private func waitUntilKnown(_ volfile: String, until end: Duration) async {
        while !isCurrent, !volfiles.knows(volfile), now < end {
            do { try await Task.sleep(for: Limits.topologyCheckEvery) } catch { return }
        }
    }

    func viewIsCurrent() { state.withLock { $0.topologies.viewIsCurrent() } }

    /// Queries all nodes concurrently. A node that times out counts as unreachable.
    func ask(
        _ peers: [PeerID], about volume: VolumeID
    ) async -> [PeerID: KnownGeneration?] {
        await withTaskGroup(of: (PeerID, KnownGeneration?).self) { group in
            for peer in peers {
                group.addTask { (peer, await self.ask(peer, about: volume)) }
            }
            return await group.reduce(into: [:]) { answers, answer in
                answers.updateValue(answer.1, forKey: answer.0)
            }
        }
    }

    private func ask(_ peer: PeerID, about volume: VolumeID) async -> KnownGeneration? {
        let limit = Limits.confirmation
        let relay = BrickRelay { [cluster] method, message, timeout throws(GD2Error) in
            try await cluster.callBrick(
                of: peer, method: method, message: message, timeout: timeout)
        }
        return await withTaskGroup(of: KnownGeneration?.self) { group in
            group.addTask { [log] in
                do { return try await relay.generation(of: volume, timeout: limit) } catch {
                    log.debug(
                        "failed to query node", metadata: ["peer": "\(peer)", "error": "\(error)"])
                    return nil
                }
            }
            group.addTask {
                try? await Task.sleep(for: limit)
                return nil
            }
            defer { group.cancelAll() }
            return await group.next() ?? nil
        }
    }

    private func refused(_ topology: ViewedTopology) {
        guard let answers = state.withLock({ $0.topologies.refused(topology) }) else { return }
        var reasons = topology.others.map { peer in
            let name = volfiles.name(of: peer)
            guard let known = answers[peer] ?? nil else { return "\(name) is unreachable" }
            switch topology.compared(with: known) {
            case .confirmed: return "\(name) has the same topology"
            case .nothing: return "\(name) cannot confirm the topology"
            case .contradicted:
                return known.generation == nil
                    ? "\(name) reports that the volume was deleted" : "\(name) has a newer topology"
            }
        }
        if let known = answers[topology.own] ?? nil,
            topology.compared(with: known) == .contradicted
        {
            reasons.append("gd2-brickd on this node has a newer topology")
        }
        log.warning(
            "volfile withheld: topology not confirmed",
            metadata: [
                "volume": "\(topology.name)", "generation": "\(topology.generation)",
                "peers": "\(reasons.joined(separator: ", "))",
            ])
    }
}
