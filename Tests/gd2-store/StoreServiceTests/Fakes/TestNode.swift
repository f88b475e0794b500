import EtcdAPI
import FoundationEssentials
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import StoreSchema
import StoreTesting
import SwiftProtobuf
import Synchronization
import TemporaryFolder
import TestTiming
import Testing

@testable import StoreService

/// gd2-store on a node that founded its cluster, without processes or sockets. Its files are in a
/// temporary directory, the store is in memory, and the test controls the clock.
struct TestNode: Sendable {
    let directory: String
    let time = TestTime()
    let store: InMemoryStore
    let etcd = FakeEtcd()
    let process: FakeProcess
    let others: FakeNodes
    let leadership = Leadership()
    let node: NodeParts
    let exit: ClusterExit
    let liveness: Liveness
    let observer: MemberObserver
    let holders: KeyHolders
    let membership: MembershipController
    let configuration: StoreConfiguration

    static let log = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    var own: PeerID { node.own }
    var keys: StoreKeys { node.state.keys }

    /// Simulates a start of gd2-store in `directory`. The files and `store` persist across
    /// restarts.
    private init(
        _ directory: String, _ store: InMemoryStore?, _ change: (inout StoreConfiguration) -> Void
    ) async throws {
        self.directory = directory
        var configuration = StoreConfiguration()
        configuration.stateDirectory = directory
        configuration.address = "10.0.0.1"
        change(&configuration)
        self.configuration = configuration
        let identity = try NodeIdentity.prepare(directory: directory)
        let certificates = ClusterCertificates(stateDirectory: directory, cluster: identity.cluster)
        _ = try certificates.prepare(
            peer: identity.peer, hosts: ["h1"], isFounding: true, now: Date())
        self.store = store ?? InMemoryStore(identity: identity.store)
        process = FakeProcess(stateDirectory: directory)
        others = FakeNodes(etcd: etcd)
        let time = time
        let log = Self.log
        let state = StoreState(identity: identity)
        state.status.available = true
        let peers = PeerDirectory(own: identity.peer, cluster: identity.cluster, voters: [])
        let role = try MemberRole(
            configuration, identity, local: EtcdCertificates(directory: directory + "/pki"),
            cluster: certificates, etcd: process, log: log)
        let restart = Restarter(log: log)
        let schema = SchemaGuard(build: .current, isWitness: false, log: log)
        schema.take(present: SuiteBuild.current.newest)
        let claim = IdentityController(
            run: "run", configuration: configuration, identity: identity,
            certificates: certificates, peers: peers, restart: restart, log: log)
        node = NodeParts(
            configuration: configuration, state: state, peers: peers, certificates: certificates,
            role: role, schema: schema, claim: claim, nodes: others, restart: restart, log: log)
        exit = ClusterExit(
            state: state, peers: peers, role: role, restart: restart, stateDirectory: directory,
            log: log)
        let epochs = EpochFollower(
            state: state, peers: peers, role: role, stateDirectory: directory, log: log)
        liveness = Liveness(
            state: state, peers: peers, nodes: others, leadership: leadership,
            followers: ProbeFollowers(claim: claim, epochs: epochs, exit: exit), log: log,
            now: { time.now })
        observer = MemberObserver(peers: peers, liveness: liveness, now: { time.now })
        holders = KeyHolders(
            state: state, peers: peers, certificates: certificates, schema: schema,
            store: self.store)
        membership = MembershipController(
            node: node, engine: etcd, liveness: liveness, store: self.store,
            leadership: leadership, observer: observer, holders: holders)
        try await role.begin()
        process.start()
        etcd.update { etcd in
            etcd.members = [
                .with {
                    $0.id = 1
                    $0.name = identity.peer.description
                }
            ]
        }
    }

    /// Runs `body` while the node's peer directory follows the store.
    static func with(
        _ change: (inout StoreConfiguration) -> Void = { _ in },
        _ body: @Sendable (TestNode) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            let node = try await TestNode(directory, nil, change)
            _ = try await node.add("h1", node.own)
            try await node.following { try await body(node) }
        }
    }

    /// Restarts gd2-store from its state on disk.
    func restarted(_ body: @Sendable (TestNode) async throws -> Void) async throws {
        let next = try await TestNode(directory, store) { _ in }
        let members = etcd.state.withLock { $0.members }
        next.etcd.update { $0.members = members }
        try await next.following { try await body(next) }
    }

    private func following(_ body: @Sendable () async throws -> Void) async throws {
        let mirror = StoreMirror(
            store: store, prefixes: { [$0.prefix] }, stateFile: directory + "/view", log: Self.log)
        let peers = node.peers
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await mirror.run() }
            group.addTask { for await view in mirror.views() { peers.update(view) } }
            try await synced()
            try await body()
            group.cancelAll()
        }
    }

    // MARK: The cluster

    /// Writes a node's record. `others` controls the node's responses.
    func add(_ name: String, _ id: PeerID) async throws -> PeerID {
        let number = name.drop { !$0.isNumber }
        let peer = Peer(
            id: id, name: name, addresses: ["10.0.0.\(number)"], clientAddresses: [])
        try await write(keys.peer(id), peer)
        return id
    }

    /// Adds a node that has joined and is reachable.
    func join(_ name: String) async throws -> PeerID {
        var generator = SystemRandomNumberGenerator()
        let id = PeerID(using: &generator)
        others.answer(id)
        return try await add(name, id)
    }

    func write(_ key: String, _ value: some Encodable) async throws {
        let bytes = try RecordCoding.encode(value)
        _ = try await store.txn(if: [], then: [.put(key: key, value: bytes)])
    }

    func read<Value: Decodable>(_ key: String, as type: Value.Type) async throws -> Value? {
        try await store.get(key).map { try RecordCoding.decode(type, from: $0.value) }
    }

    /// Returns when the membership has converged or is blocked.
    func settle() async throws {
        try await synced()
        for _ in 0..<50 {
            await liveness.refresh()
            await membership.reconcile()
            try await synced()
            if leadership.isSettled { return }
        }
        Issue.record("the members do not settle: \(leadership.plan)")
    }

    /// Returns when the node has caught up with the store.
    func synced() async throws {
        let revision = await store.revision
        try await until { node.peers.revision >= revision && node.peers.isCurrent }
    }
}
