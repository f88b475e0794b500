import EtcdAPI
import EventLoops
import Formats
import FoundationEssentials
import GRPCCore
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import SwiftProtobuf

/// Creates the etcd keys that every cluster has, and maintains `alive/<peer>`.
struct ClusterController: Service {
    let etcd: Upstream
    let state: StoreState
    let peers: PeerDirectory
    let configuration: StoreConfiguration
    let schema: SchemaController
    let claim: IdentityController
    let newAddresses: NewAddresses
    /// Returns why the store is unavailable, as far as that is known.
    let quorum: @Sendable () -> String
    let log: Logger

    /// The interface addresses in this node's record.
    private actor Interfaces {
        var known: [String] = []

        func set(_ addresses: [String]) { known = addresses }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            let interfaces = Interfaces()
            await repeating("keep alive") { try await keepAlive(interfaces) }
        }
    }

    /// Retries indefinitely, because etcd may be down at any time. Each distinct failure is logged
    /// once, until etcd has been reachable for a while.
    private func repeating(_ what: String, _ body: () async throws -> Void) async {
        var logged: Set<String> = []
        while !Task.isCancelled {
            let began = ContinuousClock.now
            do { try await body() } catch {
                if ContinuousClock.now - began > Limits.reachedFor { logged = [] }
                let text = "\(error)"
                if logged.count < Limits.failuresLogged, !Task.isCancelled,
                    logged.insert(text).inserted
                {
                    log.warning(
                        "store request failed; retrying",
                        metadata: ["operation": "\(what)", "error": "\(text)"])
                }
            }
            do { try await Task.sleep(for: etcd.retryPause) } catch { return }
        }
    }

    private func keepAlive(_ interfaces: Interfaces) async throws {
        try etcd.spareVoters()
        try await checkStore()
        try await schema.begin()
        if let refusal = schema.schema.refusal {
            state.status.message = refusal
            return try await Task.sleep(for: Limits.reconcileEvery)
        }
        await interfaces.set(addresses(before: interfaces.known))
        try await prepareKeys(interfaces.known)
        try rememberStore()
        state.status.available = true
        state.status.message = "the store is available"
        log.info("store is available")
        let checkIn = CheckIn(etcd: etcd, key: state.keys.alive(peers.own), peers: peers)
        defer {
            state.status.available = false
            state.status.message = quorum()
            state.changes.happened()
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await onEventLoop { try await checkIn.run() } }
            group.addTask {
                while schema.schema.refusal == nil, !wasEpochRaised {
                    let hasNetwork = configuration.hasNetwork
                    try await state.changes.pause(every: CheckIn.every, since: state.changes.number)
                    {
                        schema.schema.refusal == nil && hasNetwork
                    }
                    try await noteAddresses(interfaces)
                }
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// An administrator raises the epoch of a restored external etcd, and deletes its check-ins,
    /// after this node may have reconnected. The node must then register again.
    private var wasEpochRaised: Bool {
        guard state.isExternal, peers.isCurrent, let epoch = peers.epoch else { return false }
        return epoch > state.identity.epoch
    }

    /// The current addresses, followed by the ones that have disappeared since gd2-store started.
    private func addresses(before: [String]) -> [String] {
        Peer.interfaces(
            now: NodeAddresses.ofInterfaces(configured: configuration.ownAddress), before: before)
    }

    /// Keeps the name, addresses and interfaces in this node's record up to date.
    private func noteAddresses(_ interfaces: Interfaces) async throws {
        let known = await interfaces.known
        let now = addresses(before: known)
        let key = state.identity.store.keys.peer(state.identity.peer)
        if let stored = peers.peer(peers.own), ownRecord(stored, now).supersedes(stored) {
            try await registerPeer(state.keys, now)
            return await interfaces.set(now)
        }
        guard now != known, let old = try await record(key) else { return }
        var peer = try RecordCoding.decode(Peer.self, from: Array(old.value))
        peer.interfaces = now
        if try await write(peer, over: old, at: key) { await interfaces.set(now) }
    }

    /// Never reinitializes a store that has lost the cluster, which would look like a cluster
    /// without volumes.
    private func checkStore() async throws {
        let identity = state.identity
        guard identity.expectsStore, try await value(identity.store.keys.epoch) == nil else {
            return
        }
        let text = identity.emptied
        state.status.message = text
        throw RPCError(code: .failedPrecondition, message: text)
    }

    /// Records that the store has held this cluster. An empty store then means lost data.
    private func rememberStore() throws {
        guard state.identity.hasStore != true else { return }
        state.identity.hasStore = true
        try state.identity.saveHasStore(directory: configuration.stateDirectory)
    }

    /// Creates missing keys, and updates this node's record if its addresses have changed.
    private func prepareKeys(_ interfaces: [String]) async throws {
        let identity = state.identity
        let keys = identity.store.keys
        try await beginRecoveredEpoch(keys)
        guard !identity.hasJoined else {
            try await raiseEpoch(keys)
            return try await registerPeer(keys, interfaces)
        }
        try await create(keys.epoch, try RecordCoding.encode(StoredEpoch(identity.epoch)))
        try await create(keys.volumeAuthSecret, Self.secret())
        try await create(keys.restTokenSecret, Self.secret())
        try await create(keys.clusterOptions, try RecordCoding.encode(StoredOptions()))
        try await raiseEpoch(keys)
        try await registerPeer(keys, interfaces)
    }

    private func create(_ key: String, _ value: [UInt8]) async throws {
        // The founding node may no longer be a member, and is then not allowed to write this key.
        if try await self.value(key) != nil { return }
        var request = Etcdserverpb_TxnRequest()
        request.compare = [Etcdserverpb_Compare(.createRevision(key: key, equals: 0))]
        request.success = [Etcdserverpb_RequestOp(.put(key: key, value: value))]
        let finalRequest = request
        let reply = try await etcd.kv.txn(finalRequest, options: EtcdConnection.options)
        if reply.succeeded { log.info("key created", metadata: ["key": "\(key)"]) }
    }

    /// Writes the new epoch of a store that was restored here, so that all nodes see the restore.
    private func beginRecoveredEpoch(_ keys: StoreKeys) async throws {
        guard let epoch = state.identity.recovering else { return }
        if state.identity.adoptedSnapshot != nil {
            try await ClusterAdoption.markNodes(
                in: schema.store, as: state.identity.store, schema: schema.schema.newest)
        }
        _ = try await etcd.kv.put(
            .with {
                $0.key = Data(keys.epoch.utf8)
                $0.value = Data((try? RecordCoding.encode(StoredEpoch(epoch))) ?? [])
            }, options: EtcdConnection.options)
        state.identity.recovering = nil
        try state.identity.save(directory: configuration.stateDirectory)
        log.notice(
            "store recovery completed", metadata: ["epoch": "\(epoch)"])
    }

    private func raiseEpoch(_ keys: StoreKeys) async throws {
        guard let stored = try await value(keys.epoch) else { return }
        let epoch = try RecordCoding.decode(StoredEpoch.self, from: stored).epoch
        guard epoch > state.identity.epoch else { return }
        state.identity.epoch = epoch
        try state.identity.save(directory: configuration.stateDirectory)
        log.notice(
            "store was recovered, restored or moved; epoch updated", metadata: ["epoch": "\(epoch)"]
        )
        await etcd.refresh()
    }

    /// Updates the fields of this node's record that the node itself determines, and keeps the
    /// operator's settings. A removed node has no record and does not create one.
    private func registerPeer(_ keys: StoreKeys, _ interfaces: [String]) async throws {
        let key = keys.peer(state.identity.peer)
        let old = try await record(key)
        guard old != nil || !state.identity.hasJoined else { return }
        let known = try old.map { try RecordCoding.decode(Peer.self, from: Array($0.value)) }
        // A replaced machine can still reach an external etcd.
        let own = ClusterCertificates(
            stateDirectory: configuration.stateDirectory, cluster: keys.cluster)
        guard !own.isRevoked(by: known) else {
            throw RPCError(code: .failedPrecondition, message: "another machine replaced this node")
        }
        let peer = ownRecord(known, interfaces)
        if known == peer { return }
        guard await claim.mayRegister(over: known?.addresses ?? []) else {
            throw RPCError(
                code: .failedPrecondition, message: "another machine is using this node's identity")
        }
        guard try await write(peer, over: old, at: key) else {
            throw RPCError(
                code: .aborted,
                message: "cannot update this node's entry in the store (etcd): "
                    + "another request changed the entry at the same time")
        }
    }

    private func ownRecord(_ known: Peer?, _ interfaces: [String]) -> Peer {
        var peer = OwnPeer.record(state.identity.peer, configuration, known: known)
        peer.interfaces = interfaces
        guard let known else { return peer }
        if let new = newAddresses.address(of: peer.id), peer.hasSetAddresses {
            let lost = Set(known.interfaces).subtracting(NodeAddresses.ofInterfaces())
            peer.replace(addresses: lost, with: new, clientPort: Int(configuration.clientPort))
        }
        let taken = peers.peers.values.filter { $0.id != known.id }.map(\.name)
        // A node that has never had a network still follows its settings.
        let hasNetwork = configuration.hasNetwork || known.addresses.first == "127.0.0.1"
        return peer.settled(over: known, hasNetwork: hasNetwork, taken: Set(taken))
    }

    /// Returns false, without writing, if the record was changed or removed concurrently.
    private func write(
        _ peer: Peer, over old: Mvccpb_KeyValue?, at key: String
    ) async throws -> Bool {
        let bytes =
            try old.map { try RecordCoding.encode(peer, updating: Array($0.value)) }
            ?? RecordCoding.encode(peer)
        var request = Etcdserverpb_TxnRequest()
        request.compare = [
            Etcdserverpb_Compare(.modRevision(key: key, equals: old?.modRevision ?? 0))
        ]
        request.success = [Etcdserverpb_RequestOp(.put(key: key, value: bytes))]
        let finalRequest = request
        guard try await etcd.kv.txn(finalRequest, options: EtcdConnection.options).succeeded else {
            return false
        }
        log.notice(
            "node registered",
            metadata: [
                "peer": "\(peer.id)", "addresses": "\(peer.addresses.joined(separator: " "))",
            ])
        return true
    }

    private func value(_ key: String) async throws -> [UInt8]? {
        try await record(key).map { Array($0.value) }
    }

    private func record(_ key: String) async throws -> Mvccpb_KeyValue? {
        try await etcd.read(.with { $0.key = Data(key.utf8) }).kvs.first
    }

    /// 32 random bytes as hex.
    private static func secret() -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        let bytes = (0..<32).map { _ in UInt8.random(in: 0...255, using: &generator) }
        return Array(bytes.hexadecimal.utf8)
    }
}
