import Foundation
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import TemporaryFolder
import Testing

@testable import StoreService

@Suite struct SnapshotContentsTests {
    private let cluster = ClusterID(high: 7, low: 7)
    private let own = NodeIdentity.founding(PeerID(high: 9, low: 9)).store
    private let peers = [UInt64(1), 2].map {
        Peer(
            id: PeerID(high: $0, low: $0), name: "h\($0)",
            addresses: ["10.0.0.\($0)", "172.17.0.1"], clientAddresses: [])
    }

    @Test func lastChangeOfEachKeyCounts() async throws {
        try await TemporaryFolder.with { directory in
            var snapshot = try TestSnapshot(cluster, peers: peers)
            var renamed = peers[0]
            renamed.name = "renamed"
            renamed.metadata["overflow"] = String(repeating: "x", count: TestSnapshot.pageBytes)
            try snapshot.put(snapshot.keys.peer(renamed.id), renamed)
            try snapshot.delete(snapshot.keys.peer(peers[1].id))
            let saved = try await SnapshotContents.read(snapshot.write(in: directory), own: own)
            #expect(saved.cluster == cluster && saved.epoch == Epoch(4))
            #expect(saved.state.peers.values.map(\.name) == ["renamed"])
        }
    }

    @Test func storeWithoutAClusterIsRefused() async throws {
        try await TemporaryFolder.with { directory in
            var snapshot = try TestSnapshot(cluster, peers: [])
            try snapshot.delete(snapshot.keys.epoch)
            let path = try snapshot.write(in: directory)
            let error = await #expect(throws: GD2Error.self) {
                try await SnapshotContents.read(path, own: own)
            }
            #expect(error?.code == .invalid)
        }
    }

    /// The value 2 makes the branch page its own child.
    @Test(arguments: [UInt8(0), 2, 255])
    func damagedHeadersNeitherCrashNorHang(value: UInt8) throws {
        let intact = try TestSnapshot(cluster, peers: []).database
        try TemporaryFolder.with { directory in
            for offset in intact.indices where offset % TestSnapshot.pageBytes < 56 {
                var bytes = intact
                bytes[offset] = value
                try Data(bytes).write(to: URL(filePath: "\(directory)/\(offset)"))
                try? BoltFile.read(bucket: "key", of: "\(directory)/\(offset)") { _, _ in }
            }
        }
    }

    @Test func nodeIsFoundByNameThenByAUniqueAddress() {
        func find(_ name: String, _ addresses: String...) -> String? {
            try? ClusterAdoption.find(name: name, addresses: addresses, among: peers).name
        }
        #expect(find("H1", "10.0.0.2") == "h1")
        #expect(find("debian", "10.0.0.2", "172.17.0.1") == "h2")
        #expect(find("debian", "172.17.0.1") == nil)
        #expect(find("debian", "10.0.0.1", "10.0.0.2") == nil)
    }
}
