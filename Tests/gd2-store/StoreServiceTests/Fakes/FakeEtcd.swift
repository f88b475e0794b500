import Crypto
import EtcdAPI
import GRPCCore
import GlusterModel
import SwiftProtobuf
import Synchronization

@testable import StoreService

/// A fake Raft engine for the node under test, which starts as the leader.
final class FakeEtcd: RaftEngine {
    struct State {
        var own: UInt64 = 1
        var leader: UInt64 = 1
        var members: [Etcdserverpb_Member] = []
        var applied: UInt64 = 1
        /// IDs are never reused.
        var nextMember: UInt64 = 2
        /// Thrown by every membership change.
        var failure: RPCError?
        /// If true, every call throws.
        var isAway = false
        var snapshot: [[UInt8]] = []
    }
    let state = Mutex(State())

    func update(_ change: (inout State) -> Void) { state.withLock { change(&$0) } }

    /// The nodes that are voters.
    var voters: Set<PeerID> {
        Set(state.withLock { $0.members.filter { !$0.isLearner } }.compactMap { PeerID($0.name) })
    }

    private func reading<Value>(_ read: (State) -> Value) throws -> Value {
        try state.withLock { state in
            if state.isAway { throw RPCError(code: .unavailable, message: "etcd is away") }
            return read(state)
        }
    }

    private func changing<Value>(_ change: (inout State) throws -> Value) throws -> Value {
        _ = try reading { _ in }
        return try state.withLock { state in
            if let failure = state.failure { throw failure }
            state.applied += 1
            return try change(&state)
        }
    }

    func status(within time: Duration) throws -> Etcdserverpb_StatusResponse {
        try reading { state in
            .with {
                $0.header = .with {
                    $0.memberID = state.own
                    $0.revision = 5
                }
                $0.leader = state.leader
                $0.raftAppliedIndex = state.applied
            }
        }
    }

    func members() throws -> [Etcdserverpb_Member] { try reading(\.members) }

    func addLearner(at url: String) throws -> UInt64 {
        try changing { state in
            let id = state.nextMember
            state.nextMember += 1
            state.members.append(
                .with {
                    $0.id = id
                    $0.peerUrls = [url]
                    $0.isLearner = true
                })
            return id
        }
    }

    func promote(_ member: UInt64) throws -> Bool {
        try changing { state in
            guard let index = state.members.firstIndex(where: { $0.id == member }) else {
                return false
            }
            state.members[index].isLearner = false
            return true
        }
    }

    func remove(_ member: UInt64) throws {
        try changing { $0.members.removeAll { $0.id == member } }
    }

    func setURL(_ url: String, of member: UInt64) throws {
        try changing { state in
            for index in state.members.indices where state.members[index].id == member {
                state.members[index].peerUrls = [url]
                // Matches etcd before 3.5.31.
                state.members[index].isLearner = false
            }
        }
    }

    func moveLead(to member: UInt64) throws { try changing { $0.leader = member } }

    func snapshot(_ write: @Sendable ([UInt8]) throws -> Void) throws {
        for part in try reading(\.snapshot) { try write(part) }
    }

    /// Simulates starting `member` on `peer`. etcd lists a member by name once it has started.
    func start(_ member: UInt64, on peer: PeerID) {
        update { state in
            for index in state.members.indices where state.members[index].id == member {
                state.members[index].name = peer.description
                state.applied += 1
            }
        }
    }

    /// One page with its checksum, as etcd sends a snapshot.
    static let soundSnapshot: [[UInt8]] = {
        let page = [UInt8](repeating: 7, count: 512)
        return [page, Array(SHA256.hash(data: page))]
    }()
}

/// A fake etcd process, including the unit that restarts it from the current role file.
final class FakeProcess: EtcdControl {
    private let stateDirectory: String
    private let role = Mutex<RoleFile?>(nil)

    init(stateDirectory: String) { self.stateDirectory = stateDirectory }

    var runs: Bool { runningRole != nil }
    var runningRole: RoleFile? { role.withLock { $0 } }

    func start() {
        let found = try? RoleFile.load(from: RoleFile.path(stateDirectory: stateDirectory))
        role.withLock { $0 = found?.absence == nil && found?.loss == nil ? found : nil }
    }

    func end() { start() }
    func crash() { role.withLock { $0 = nil } }
}
