import Foundation
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import StoreService

@Suite struct NodeIdentityTests {
    private static func identity(_ epoch: UInt64, recovering: UInt64? = nil) -> NodeIdentity {
        var identity = NodeIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2),
            epoch: Epoch(epoch))
        identity.recovering = recovering.map { Epoch($0) }
        return identity
    }

    private static func put(_ name: String, in directory: String) throws {
        let path = URL(filePath: directory + "/" + name)
        try FileManager.default.createDirectory(
            at: path.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data("{}".utf8).write(to: path)
    }

    /// A new identity would stop all bricks that belong to the old identity.
    @Test(
        arguments: [
            "member.json", "role.json", "place.json", "voters.json", "view", "etcd/member/snap/db",
            "etcd-epoch-2/member/snap/db", "aside/member/snap/db",
            "pki/00000000-0000-0001-0000-000000000001/node.key",
        ])
    func doesNotRegenerateALostIdentity(name: String) throws {
        try TemporaryFolder.with { directory in
            try Self.put(name, in: directory)
            let found = #expect(throws: StoreServiceError.self) {
                try NodeIdentity.prepare(directory: directory)
            }
            guard case .lostIdentity(_, trace: let trace)? = found else {
                Issue.record("\(String(describing: found))")
                return
            }
            #expect((directory + "/" + name).hasPrefix(trace))
            #expect(found?.description.contains("\(directory)/identity.json is missing") == true)
            #expect(found?.description.contains("delete everything in \(directory)") == true)
            #expect(!FileManager.default.fileExists(atPath: directory + "/identity.json"))
        }
    }

    /// The first start exited before it wrote the identity, or disks and snapshots were added
    /// manually.
    @Test(
        arguments: [
            "identity.json.new", "etcd/lost+found/x", "snapshots/a.db", "pki/client-ca.key",
        ]
    )
    func filesThatPredateTheFirstStartDoNotImplyALostIdentity(name: String) throws {
        try TemporaryFolder.with { directory in
            try Self.put(name, in: directory)
            let identity = try NodeIdentity.prepare(directory: directory)
            #expect(try NodeIdentity.prepare(directory: directory) == identity)
        }
    }

    @Test func rejectsAStoreThatHasLostTheCluster() {
        var identity = Self.identity(1)
        #expect(identity.epoch(fromStored: nil, isDirect: true) == Epoch(1))
        identity.hasStore = true
        for isDirect in [true, false] {
            #expect(identity.epoch(fromStored: nil, isDirect: isDirect) == nil)
            #expect(identity.epoch(fromStored: Epoch(1), isDirect: isDirect) == Epoch(1))
        }
        identity.hasStore = nil
        identity.joined = true
        #expect(identity.epoch(fromStored: nil, isDirect: false) == nil)
    }

    @Test func savesHasStoreUnlessTheClusterHasChanged() throws {
        try TemporaryFolder.with { directory in
            let identity = try NodeIdentity.prepare(directory: directory)
            try identity.saveHasStore(directory: directory)
            #expect(try NodeIdentity.prepare(directory: directory).expectsStore)
            let next = NodeIdentity.founding(identity.peer)
            try next.save(directory: directory)
            try identity.saveHasStore(directory: directory)
            #expect(try NodeIdentity.prepare(directory: directory) == next)
        }
    }

    @Test(
        arguments: [
            (3, nil, 3, 3), (3, nil, 4, 4), (3, nil, 2, nil), (3, nil, nil, 3), (3, 3, 2, 3),
        ] as [(UInt64, UInt64?, UInt64?, UInt64?)])
    func rejectsAStoreWithAnOlderEpoch(
        own: UInt64, recovering: UInt64?, stored: UInt64?, found: UInt64?
    ) {
        let epoch = Self.identity(own, recovering: recovering)
            .epoch(fromStored: stored.map { Epoch($0) }, isDirect: true)
        #expect(epoch?.number == found)
    }

    /// The old voters may still form a quorum of the old store while this node's new etcd starts.
    @Test(
        arguments: [(3, 3, 2, nil), (3, nil, 2, nil), (3, 3, 3, 3), (3, nil, nil, 3)]
            as [(UInt64, UInt64?, UInt64?, UInt64?)])
    func recoveringNodeDoesNotMistakeTheOldStoreForTheNewOne(
        own: UInt64, recovering: UInt64?, stored: UInt64?, found: UInt64?
    ) {
        let epoch = Self.identity(own, recovering: recovering)
            .epoch(fromStored: stored.map { Epoch($0) }, isDirect: false)
        #expect(epoch?.number == found)
    }

    /// A link to itself is unreadable even for root.
    @Test(arguments: ["pki", "etcd"]) func unreadableStateIsNotANewNode(name: String) throws {
        try TemporaryFolder.with { directory in
            try FileManager.default.createSymbolicLink(
                atPath: "\(directory)/\(name)", withDestinationPath: name)
            #expect(throws: FileError.self) { try NodeIdentity.prepare(directory: directory) }
            #expect(throws: FileError.self) { try EtcdData.hasLog("\(directory)/\(name)") }
        }
    }
}
