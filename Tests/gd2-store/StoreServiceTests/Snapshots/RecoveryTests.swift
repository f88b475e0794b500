import Foundation
import GD2Error
import GlusterModel
import StoreAPI
import Testing

@testable import StoreService

/// Recovery makes one surviving node the only voter of a new epoch.
@Suite struct RecoveryTests {
    /// Installs a fake etcdctl that creates a data directory and exits with `status`.
    private static func putTool(_ path: String, status: Int = 0) throws {
        let text = """
            #!/bin/sh
            for word; do
                case $word in --data-dir=*)
                    log=${word#--data-dir=}/member/wal
                    mkdir -p "$log" && : >"$log/0.wal"
                esac
            done
            exit \(status)
            """
        try Data(text.utf8).write(to: URL(filePath: path))
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    }

    private static func putData(_ node: TestNode) throws {
        for directory in ["wal", "snap"] {
            try FileManager.default.createDirectory(
                atPath: node.directory + "/etcd/member/" + directory,
                withIntermediateDirectories: true)
        }
        try Data("x".utf8).write(to: URL(filePath: node.directory + "/etcd/member/wal/0.wal"))
        try Data("x".utf8).write(to: URL(filePath: node.directory + "/etcd/member/snap/db"))
    }

    /// Runs `body` on a node whose two other voters are down, or on a single-node cluster.
    private static func with(
        status: Int = 0, storeAnswers: Bool = false, isAlone: Bool = false,
        isRunningElsewhere: Bool = false,
        _ body: @escaping @Sendable (TestNode, Recovery) async throws -> Void
    ) async throws {
        try await TestNode.with { configuration in
            configuration.etcdctlBinary = configuration.stateDirectory + "/etcdctl"
        } _: { node in
            try putTool(node.configuration.etcdctlBinary, status: status)
            try putData(node)
            var members = [StoredMembers.Member(id: 1, peer: node.own, isLearner: false)]
            for (id, name) in [(2, "h2"), (3, "h3")] where !isAlone {
                let peer = try await node.join(name)
                node.others.crash(peer)
                members.append(.init(id: UInt64(id), peer: peer, isLearner: false))
            }
            try await node.write(node.keys.members, StoredMembers(members: members))
            try await node.synced()
            await node.liveness.refresh()
            let recovery = Recovery(
                node: node.node,
                quorum: Quorum(
                    state: node.node.state, peers: node.node.peers, liveness: node.liveness),
                directory: SnapshotDirectory(stateDirectory: node.directory), etcd: node.process,
                adoption: ClusterAdoption(
                    configuration: node.configuration,
                    checkEmpty: {
                        try await Joins(node: node.node, store: node.store).checkEmpty()
                    },
                    isRunning: { _ in isRunningElsewhere }),
                storeAnswers: { storeAnswers })
            try await body(node, recovery)
        }
    }

    /// etcdctl 3.6 cannot restore a snapshot, but the etcdutl in the same directory can.
    @Test func etcdutlIsUsedWhereItIsInstalled() async throws {
        try await Self.with(status: 1) { node, recovery in
            try Self.putTool(node.directory + "/etcdutl")
            _ = try await recovery.recover(snapshot: nil, isDryRun: false)
            await node.node.restart.requested()
        }
    }

    @Test(arguments: [false, true])
    func survivorBecomesTheOnlyVoterOfANewEpoch(isAlone: Bool) async throws {
        try await Self.with(isAlone: isAlone) { node, recovery in
            let (epoch, _) = try await recovery.recover(snapshot: nil, isDryRun: false)
            #expect(epoch == Epoch(2))
            await node.node.restart.requested()
            let identity = try NodeIdentity.prepare(directory: node.directory)
            #expect(identity.epoch == epoch && identity.recovering == epoch)
            let cluster = identity.cluster
            let record = try #require(try MemberRecord.load(node.directory, cluster: cluster))
            #expect(record.dataDirectory == "etcd-epoch-2" && record.member == 0)
            #expect(record.initialCluster.count == 1 && record.isAlone == isAlone)
            #expect(EtcdData.isThere(node.directory + "/etcd-epoch-2"))
        }
    }

    @Test func dryRunChangesNothing() async throws {
        try await Self.with { node, recovery in
            let before = try FileManager.default.subpathsOfDirectory(atPath: node.directory)
                .sorted()
            let (epoch, _) = try await recovery.recover(snapshot: nil, isDryRun: true)
            #expect(epoch == Epoch(2))
            let after = try FileManager.default.subpathsOfDirectory(atPath: node.directory).sorted()
            #expect(after == before)
            #expect(node.node.state.identity.epoch == Epoch(1))
        }
    }

    @Test func failedRestoreLeavesTheMemberUnchanged() async throws {
        try await Self.with(status: 1) { node, recovery in
            let path = RoleFile.path(stateDirectory: node.directory)
            let role = try RoleFile.load(from: path)
            await #expect(throws: GD2Error.self) {
                try await recovery.recover(snapshot: nil, isDryRun: false)
            }
            #expect(try RoleFile.load(from: path) == role && role != nil)
            #expect(EtcdData.isThere(node.directory + "/etcd"))
            #expect(!EtcdData.isThere(node.directory + "/etcd-epoch-2"))
            let identity = try NodeIdentity.prepare(directory: node.directory)
            #expect(identity.epoch == Epoch(1))
        }
    }

    @Test func rejectsRecoveryWhileTheStoreIsAvailable() async throws {
        try await Self.with(storeAnswers: true) { node, recovery in
            let error = await #expect(throws: GD2Error.self) {
                try await recovery.recover(snapshot: nil, isDryRun: false)
            }
            #expect(error?.code == .conflict)
            #expect(node.process.runs)
        }
    }

    /// Recovery would leave two stores running independently.
    @Test func rejectsRecoveryWhileAQuorumOfVotersIsRunning() async throws {
        try await Self.with { node, recovery in
            let peer = try #require(node.node.peers.otherVoters.first)
            node.others.answer(peer) { $0.memberRuns = true }
            await node.liveness.refresh()
            let error = await #expect(throws: GD2Error.self) {
                try await recovery.recover(snapshot: nil, isDryRun: false)
            }
            #expect(error?.code == .conflict)
            #expect(node.node.state.identity.epoch == Epoch(1))
        }
    }

    private static let lostCluster = ClusterID(high: 7, low: 7)
    private static let formerSelf = Peer(
        id: PeerID(high: 1, low: 1), name: "former", addresses: ["10.0.0.1"], clientAddresses: [])

    /// Expects a conflict from the dry run and from the real run.
    private static func expectRefusal(
        of snapshot: TestSnapshot, _ node: TestNode, _ recovery: Recovery
    ) async throws {
        let path = try snapshot.write(in: node.directory)
        for isDryRun in [true, false] {
            let error = await #expect(throws: GD2Error.self) {
                try await recovery.recover(snapshot: path, isDryRun: isDryRun)
            }
            #expect(error?.code == .conflict)
        }
        #expect(try NodeIdentity.prepare(directory: node.directory) == node.node.state.identity)
        #expect(node.process.runs)
    }

    @Test func emptyNodeTakesItsPlaceInTheSnapshotsCluster() async throws {
        try await Self.with(storeAnswers: true, isAlone: true) { node, recovery in
            var former = Self.formerSelf
            former.installation = 5
            let path = try TestSnapshot(Self.lostCluster, peers: [former]).write(in: node.directory)
            _ = try await recovery.recover(snapshot: path, isDryRun: true)
            #expect(try NodeIdentity.prepare(directory: node.directory).peer == node.own)
            _ = try await recovery.recover(snapshot: path, isDryRun: false)
            let identity = try NodeIdentity.prepare(directory: node.directory)
            #expect(identity.cluster == Self.lostCluster && identity.peer == former.id)
            #expect(identity.recovering == Epoch(5) && identity.expectsStore)
            let record = try MemberRecord.load(node.directory, cluster: Self.lostCluster)
            #expect(record?.initialCluster.first?.hasPrefix("\(former.id)=") == true)
            let certificates = ClusterCertificates(
                stateDirectory: node.directory, cluster: Self.lostCluster)
            #expect(certificates.installation == 5)
        }
    }

    @Test func restoredStoreLetsTheLostMachinesBeReplaced() async throws {
        try await TestNode.with { node in
            let (other, keys) = (try await node.join("h2"), node.keys)
            try await node.write(keys.alive(other), ["lease"])
            try await node.write(keys.schemaVersion, StoredSchemaVersion(2))
            try await ClusterAdoption.markNodes(
                in: node.store, as: node.node.state.identity.store, schema: 5)
            try await node.synced()
            let peers = node.node.peers
            #expect(peers.peer(node.own)?.isInMaintenance == true)
            #expect(peers.peer(node.own)?.restoration == .first)
            #expect(peers.peer(other)?.restoration == .later)
            #expect(try node.holders.had(by: other).isEmpty)
            #expect(peers.checkIns.isEmpty && peers.schemaVersion == 5)
        }
    }

    @Test func nodeWithPeersRefusesAnotherClustersSnapshot() async throws {
        try await Self.with { node, recovery in
            let snapshot = try TestSnapshot(Self.lostCluster, peers: [Self.formerSelf])
            try await Self.expectRefusal(of: snapshot, node, recovery)
        }
    }

    @Test func runningClusterIsNotRestoredTwice() async throws {
        try await Self.with(isAlone: true, isRunningElsewhere: true) { node, recovery in
            let snapshot = try TestSnapshot(Self.lostCluster, peers: [Self.formerSelf])
            try await Self.expectRefusal(of: snapshot, node, recovery)
        }
    }

    @Test func snapshotWithoutThisNodeOrWithANewerSchemaIsRefused() async throws {
        try await Self.with(isAlone: true) { node, recovery in
            for cluster in [Self.lostCluster, node.keys.cluster] {
                try await Self.expectRefusal(of: TestSnapshot(cluster, peers: []), node, recovery)
            }
            var newer = try TestSnapshot(Self.lostCluster, peers: [Self.formerSelf])
            try newer.set(schema: 99)
            try await Self.expectRefusal(of: newer, node, recovery)
        }
    }

    @Test func damagedSnapshotIsRefused() async throws {
        try await Self.with { node, recovery in
            try FileManager.default.createDirectory(
                atPath: recovery.directory.path, withIntermediateDirectories: true)
            let name = "1-3-1000.db"
            try Data("damaged".utf8).write(to: URL(filePath: "\(recovery.directory.path)/\(name)"))
            let error = await #expect(throws: GD2Error.self) {
                try await recovery.recover(snapshot: name, isDryRun: false)
            }
            #expect(error?.code == .invalid)
            #expect(node.process.runs)
        }
    }
}
