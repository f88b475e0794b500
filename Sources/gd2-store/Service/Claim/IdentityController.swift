import FoundationEssentials
import GRPCCore
import GlusterModel
import LocalGRPC
import Logging
import Membership
import StoreAPI
import SwiftProtobuf
import Synchronization

/// Ensures that no two machines use the same peer ID. It probes other nodes at startup, and again
/// whenever there is a sign of a duplicate. ``IdentityClaim`` makes the decisions.
final class IdentityController: Sendable {
    typealias Place = IdentityClaim.Place

    /// The ID of this run of gd2-store, which is sent to other nodes.
    let run: String
    private let configuration: StoreConfiguration
    private let identity: NodeIdentity
    private let certificates: ClusterCertificates
    private let peers: PeerDirectory
    private let restart: Restarter
    private let log: Logger
    private let runs = Mutex(PeerRuns())
    private let conflictsSeen = Mutex<Set<String>>([])

    init(
        run: String, configuration: StoreConfiguration, identity: NodeIdentity,
        certificates: ClusterCertificates, peers: PeerDirectory, restart: Restarter, log: Logger
    ) {
        self.run = run
        self.configuration = configuration
        self.identity = identity
        self.certificates = certificates
        self.peers = peers
        self.restart = restart
        self.log = log
    }

    private var own: [String] { NodeAddresses.ofMachine(listening: configuration.nodeHost) }
    private var directory: String { configuration.stateDirectory }

    // MARK: Startup

    enum Start: Sendable {
        case serve
        /// Another machine has used this identity in the meantime, so the local etcd data is stale.
        case serveAgain
        case refuse(String)
    }

    /// Decides whether this machine may use the node's identity, and records it if so. `isMember`
    /// is true if this node should run etcd.
    func atStart(isMember: Bool) async -> Start {
        let known = StateOwner.load(directory)
        if let damage = StateOwner.damage(directory) {
            log.warning(
                "failed to read state file",
                metadata: ["file": "\(directory)/place.json", "error": "\(damage)"])
        }
        let etcdRuns = EtcdRunner.runningPid(stateDirectory: directory) != nil
        let isSame = known.map { $0.refusal == nil && $0.isHere(Set(own)) } ?? false
        var start = Start.serve
        // A plain restart skips the check to avoid a delay. A duplicate is detected by its probes.
        if !isSame || (isMember && !etcdRuns) {
            let record = peers.peer(identity.peer)
            let recorded = known?.addresses ?? record?.addresses ?? []
            var places = self.places(recorded)
            if let duplicate = known?.duplicate.flatMap(Self.place) { places.append(duplicate) }
            let isMoved = !recorded.isEmpty && Set(own).isDisjoint(with: recorded)
            let claim = await claim(
                places, peers: askable,
                isDoubtful: isMember && (isMoved || known?.refusal != nil))
            if case .refuse(let duplicate) = claim.verdict {
                return .refuse(refuse(duplicate, record?.name ?? NodeAddresses.hostName(), known))
            }
            let voters = peers.members.members.filter { !$0.isLearner }.map(\.peer)
            let isOutdated = claim.isOutdated(own: identity.peer, recordedVoters: Set(voters))
            if isMember, !etcdRuns, isOutdated { start = .serveAgain }
        }
        note(StateOwner(addresses: own.isEmpty ? known?.addresses ?? [] : own))
        do { try StateOwner.serving(directory).take() } catch {
            log.warning("failed to write state file", metadata: ["error": "\(error)"])
        }
        return start
    }

    private func refuse(_ duplicate: IdentityClaim.Duplicate, _ name: String, _ known: StateOwner?)
        -> String
    {
        let text = Self.text(duplicate, name, identity.peer)
        note(
            StateOwner(
                addresses: known?.addresses ?? [], refusal: text,
                duplicate: "\(HostPort(duplicate.place))"))
        log.error("another machine is using this node's identity", metadata: ["error": "\(text)"])
        return text
    }

    /// Only logs a failure, so that a full disk does not prevent startup.
    private func note(_ place: StateOwner) {
        do { try place.save(directory) } catch {
            log.warning("failed to write state file", metadata: ["error": "\(error)"])
        }
    }

    static func text(_ duplicate: IdentityClaim.Duplicate, _ name: String, _ peer: PeerID) -> String
    {
        "this machine has the same identity as node \(name) (\(peer)), which is running at "
            + "\(HostPort(duplicate.place)), so one of them is a clone. On the clone only, stop "
            + "gd2, remove /var/lib/gd2, start gd2 and join with a token (run glustercli peer "
            + "token create on a cluster node). If this machine is the original, "
            + "restart its gd2-store afterwards"
    }

    // MARK: While running

    /// Whether this node may replace `addresses` in its peer record with its own. It may not while
    /// another machine responds there with the same peer ID.
    func mayRegister(over addresses: [String]) async -> Bool {
        let places = places(addresses)
        guard !places.isEmpty, let duplicate = await duplicate(at: places) else { return true }
        await standDown(duplicate)
        return false
    }

    /// Checks the address at which another node reports that it reaches this peer ID.
    func check(_ reply: Gd2_Node_V1_ProbeReply) async {
        guard case .answers(let other, let place)? = Self.word(reply), other != run,
            !own.contains(place.host), let duplicate = await duplicate(at: [place])
        else { return }
        await standDown(duplicate)
    }

    /// Called when the other nodes use another machine for this peer ID. Stops etcd and restarts
    /// gd2-store, which then refuses to serve.
    private func standDown(_ duplicate: IdentityClaim.Duplicate) async {
        _ = refuse(duplicate, peers.name(of: identity.peer), StateOwner.load(directory))
        await EtcdLifecycle(stateDirectory: directory).end()
        restart.soon()
    }

    /// Logs a warning when calls with one peer ID, including this node's, come from two machines.
    func called(_ peer: PeerID, run: String, from address: String) {
        var addresses: [String]?
        if peer == identity.peer {
            let isNotable = run != self.run && conflictsSeen.withLock { $0.insert(run).inserted }
            if isNotable { addresses = [address] }
        } else {
            addresses = runs.withLock { $0.called(peer, run: run, from: address) }
        }
        guard let addresses else { return }
        log.warning(
            "peer ID is in use on two machines",
            metadata: ["peer": "\(peer)", "addresses": "\(addresses.joined(separator: " "))"])
    }

    // MARK: Probing

    private func places(_ addresses: [String]) -> [Place] {
        addresses.compactMap { address in
            guard let host = HostPort(address, defaultPort: configuration.nodePort),
                host.isAddress
            else { return nil }
            return Place(host: host.host, port: host.port)
        }
    }

    /// The nodes that probe this node, and so may have its current address.
    private var askable: [Peer] {
        let others = peers.peers.values.filter { $0.id != peers.own }
        guard peers.pace.isLarge else { return others }
        let voters = Set(peers.otherVoters)
        return others.filter { voters.contains($0.id) }
    }

    private func duplicate(at places: [Place]) async -> IdentityClaim.Duplicate? {
        guard case .refuse(let duplicate) = await claim(places, peers: []).verdict else {
            return nil
        }
        return duplicate
    }

    /// Sends all probes concurrently until there is a verdict.
    private func claim(
        _ places: [Place], peers: [Peer], isDoubtful: Bool = false
    ) async -> IdentityClaim {
        let known = Dictionary(peers.map { ($0.id, $0) }) { first, _ in first }
        var claim = IdentityClaim(
            run: run, own: Set(own), recorded: places, peers: Set(known.keys),
            isDoubtful: isDoubtful)
        await withTaskGroup(of: [IdentityClaim.Event].self) { group in
            defer { group.cancelAll() }
            guard claim.verdict == .wait else { return }
            group.addTask {
                try? await Task.sleep(for: Limits.conflictSearch)
                return [.timeUp]
            }
            for query in claim.queries { group.addTask { await self.ask(query, known) } }
            for await events in group {
                for query in events.flatMap({ claim.take($0) }) {
                    group.addTask { await self.ask(query, known) }
                }
                if claim.verdict != .wait { return }
            }
        }
        return claim
    }

    private func ask(
        _ query: IdentityClaim.Query, _ peers: [PeerID: Peer]
    ) async -> [IdentityClaim.Event] {
        switch query {
        case .place(let place):
            let reply = await probe(HostPort(place), identity.peer)
            let isOfPeer = reply?.peerID == identity.peer.description
            return [.run(isOfPeer ? reply?.run : nil, at: place)]
        case .peer(let peer):
            let addresses = peers[peer]?.nodeAddresses ?? []
            let reply = await withTaskGroup(of: Gd2_Node_V1_ProbeReply?.self) { group in
                for address in addresses { group.addTask { await self.probe(address, peer) } }
                defer { group.cancelAll() }
                for await reply in group where reply != nil { return reply }
                return nil
            }
            let word = IdentityClaim.Event.word(
                reply.flatMap(Self.word), from: peer, isCurrent: reply?.current ?? false)
            var events: [IdentityClaim.Event] = []
            if let reply, reply.memberRuns { events.append(.memberRuns(peer)) }
            if let reply, reply.current {
                let voters = reply.members.filter { !$0.learner }.compactMap { PeerID($0.peerID) }
                events += [.registered(reply.callerRegistered), .voters(Set(voters))]
            }
            return events + [word]
        }
    }

    private func probe(_ address: HostPort, _ peer: PeerID) async -> Gd2_Node_V1_ProbeReply? {
        let request = Gd2_Node_V1_ProbeRequest.with {
            $0.clusterID = identity.cluster.description
            $0.peerID = identity.peer.description
            $0.epoch = identity.epoch.number
            $0.run = run
        }
        return try? await NodeConnections.call(address, NodeTLS.client(certificates, to: peer)) {
            client in
            try await Gd2_Node_V1_Node.Client(wrapping: client).probe(
                request, options: LocalClient.options(timeout: Limits.conflictSearch, wait: false))
        }
    }

    private static func word(_ reply: Gd2_Node_V1_ProbeReply) -> IdentityClaim.Sighting? {
        guard reply.callerProbed else { return .unknown }
        guard let place = place(reply.callerAddress) else { return .answersNot }
        return .answers(run: reply.callerRun, at: place)
    }

    private static func place(_ text: String) -> Place? {
        HostPort(text, defaultPort: 24_008).map { Place(host: $0.host, port: $0.port) }
    }
}
