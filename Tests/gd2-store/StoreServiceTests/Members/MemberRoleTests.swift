import Certificates
import Foundation
import GlusterModel
import Logging
import TemporaryFolder
import Testing

@testable import StoreService

@Suite struct MemberRoleTests {
    /// Simulates any number of gd2-store starts on a node that founds its cluster.
    private struct Node {
        let directory: String
        let identity: NodeIdentity

        init(_ directory: String) throws {
            self.directory = directory
            identity = try NodeIdentity.prepare(directory: directory)
        }

        init(_ directory: String, _ identity: NodeIdentity) {
            self.directory = directory
            self.identity = identity
        }

        func start(external: Bool = false) async throws -> MemberRole {
            var configuration = StoreConfiguration()
            configuration.stateDirectory = directory
            if external { configuration.etcdEndpoints = ["https://10.0.0.5:2379"] }
            let own = ClusterCertificates(stateDirectory: directory, cluster: identity.cluster)
            _ = try own.prepare(
                peer: identity.peer, hosts: ["h1"], isFounding: true, now: Date())
            let role = try MemberRole(
                configuration, identity, local: EtcdCertificates(directory: directory + "/pki"),
                cluster: own, log: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            try await role.begin()
            return role
        }

        var role: RoleFile? {
            get throws { try RoleFile.load(from: RoleFile.path(stateDirectory: directory)) }
        }
        var absence: String? { get throws { try role?.absence } }
    }

    private static func with(_ body: (Node) async throws -> Void) async throws {
        try await TemporaryFolder.with { try await body(Node($0 + "/state")) }
    }

    /// gd2-store may exit and be reconfigured for an external etcd before any leader contacts it.
    @Test func firstMemberIsRecordedAtStartup() async throws {
        try await Self.with { node in
            _ = try await node.start()
            let data = node.directory + "/etcd/member"
            try FileManager.default.createDirectory(
                atPath: data, withIntermediateDirectories: true)
            let note = URL(filePath: node.directory + "/etcd-note")
            try Data("x".utf8).write(to: note)
            let role = try await node.start(external: true)
            #expect(await role.record?.member == 0)
            // etcd keeps running even though no leader has contacted the node yet.
            #expect(await role.record?.digest.split(separator: "/").last == "alone")
            #expect(try node.absence == nil)
            #expect(FileManager.default.fileExists(atPath: data))
            try await role.becomeExternal()
            #expect(try node.absence?.contains("https://10.0.0.5:2379") == true)
            #expect(FileManager.default.fileExists(atPath: node.directory + "/aside/member"))
            // Only directories count as data.
            #expect(try Data(contentsOf: note) == Data("x".utf8))
            let again = try await node.start(external: true)
            #expect(await again.record?.member == nil)
        }
    }

    private static func putLog(_ directory: String) throws {
        try FileManager.default.createDirectory(
            atPath: directory + "/member/wal", withIntermediateDirectories: true)
        try Data().write(to: URL(filePath: directory + "/member/wal/0-0.wal"))
    }

    /// Without its data, etcd would start with an empty store, and all bricks would be stopped.
    @Test func aMemberThatHasRunIsNotStartedWithoutItsData() async throws {
        try await Self.with { node in
            let role = try await node.start()
            // Data need not exist before etcd's first response.
            try await role.noteRun(of: 7)
            #expect(await role.dataLoss == nil)
            #expect(try node.role?.loss == nil)
            let data = node.directory + "/etcd"
            try Self.putLog(data)
            try await role.noteRun(of: 7)
            #expect(await role.dataLoss == nil)
            #expect(try node.role?.loss == nil)
            for role in [role, try await node.start()] {
                try FileManager.default.removeItem(atPath: data)
                #expect(await role.dataLoss == EtcdData.loss(of: data))
                #expect(try node.role?.loss == EtcdData.loss(of: data))
                try Self.putLog(data)
                #expect(await role.dataLoss == nil)
                #expect(try node.role?.loss == nil)
            }
        }
    }

    /// The data is found in place and is not moved aside.
    @Test func missingRecordIsRebuiltFromExistingData() async throws {
        try await Self.with { node in
            let data = node.directory + "/etcd-epoch-2"
            try Self.putLog(data)
            var identity = node.identity
            identity.hasStore = true
            try identity.save(directory: node.directory)
            let again = Node(node.directory, identity)
            let role = try await again.start()
            #expect(await role.record?.dataDirectory == "etcd-epoch-2")
            #expect(EtcdData.isThere(data))
            try FileManager.default.removeItem(atPath: data)
            #expect(await role.dataLoss == EtcdData.loss(of: data))
        }
    }

    @Test func rewritesACorruptRoleFile() async throws {
        try await Self.with { node in
            let role = try await node.start()
            let path = RoleFile.path(stateDirectory: node.directory)
            let sound = try Data(contentsOf: URL(filePath: path))
            for damage in ["", "{", "[]"] {
                try Data(damage.utf8).write(to: URL(filePath: path))
                #expect(EtcdRunner.isDamaged(path))
                try await role.repairRoleFile()
                #expect(try Data(contentsOf: URL(filePath: path)) == sound)
            }
            try Data("{".utf8).write(to: URL(filePath: path))
            _ = try await node.start()
            #expect(try Data(contentsOf: URL(filePath: path)) == sound)
            try FileManager.default.removeItem(atPath: path)
            #expect(!EtcdRunner.isDamaged(path))
        }
    }

    private static func assignment(
        of member: UInt64, isStarted: Bool
    ) -> MemberAssignment {
        .init(
            member: member, initialCluster: [], certificate: "", memberAuthority: ("", ""),
            nodeAuthority: ("", ""), nextMemberAuthority: ("", ""), nextNodeAuthority: ("", ""),
            digest: "", clusterToken: "", isAlone: false, isStarted: isStarted)
    }

    /// Another machine may have had this peer ID when the leader checked.
    @Test func rejectsAMemberThatRanElsewhere() async throws {
        try await Self.with { node in
            let role = try await node.start(external: true)
            await #expect(throws: StoreServiceError.otherData) {
                try await role.run(Self.assignment(of: 7, isStarted: true))
            }
            await #expect(throws: StoreServiceError.notPrepared) {
                try await role.run(Self.assignment(of: 7, isStarted: false))
            }
            // This is the founder's own member, whose ID it gets only from the leader.
            let founder = try await node.start()
            await #expect(throws: StoreServiceError.notPrepared) {
                try await founder.run(Self.assignment(of: 7, isStarted: true))
            }
        }
    }

    @Test func newNodeWithAnExternalEtcdHasNoMember() async throws {
        try await Self.with { node in
            let role = try await node.start(external: true)
            #expect(await role.record?.member == nil)
            #expect(try node.absence?.contains("https://10.0.0.5:2379") == true)
        }
    }
}
