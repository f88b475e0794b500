import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct SharedStorageTests {
    /// Nodes h1 to h5, of which `up` respond. h1 receives the requests.
    private struct Cluster: QuietCore {
        var up: Set<UInt64> = [1, 2, 3]
        var present: Volume?

        func peers() async throws(GD2Error) -> [PeerID: Peer] {
            Dictionary(uniqueKeysWithValues: (1...5).map { (node($0).id, node($0)) })
        }
        func peer(_ name: String) async throws(GD2Error) -> Peer { node(1) }
        func allPeers() async throws(GD2Error) -> Set<PeerID> { Set(try await peers().keys) }
        func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
        func place(of brick: Brick) -> String { name(of: brick) }
        func volumes() async throws(GD2Error) -> [Volume] { present.map { [$0] } ?? [] }
        func volume(_ name: String) async throws(GD2Error) -> Volume {
            guard let present else { throw GD2Error(.notFound, "no volume") }
            return present
        }

        func storedRecords(
            _ feature: String, of volume: Volume
        ) async throws(GD2Error) -> [String: [UInt8]] { [:] }
        func storeRecords(
            _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
        ) async throws(GD2Error) {}

        func send<Kind, Argument, Answer>(
            _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
        ) async -> [PeerID: Result<Answer, GD2Error>] {
            var answers: [PeerID: Result<Answer, GD2Error>] = [:]
            for peer in peers {
                answers[peer] = .failure(GD2Error(.unavailable, "down"))
                if up.contains(peer.low), let path = "/b" as? Answer {
                    answers[peer] = .success(path)
                }
            }
            return answers
        }

        private func node(_ number: UInt64) -> Peer {
            Peer(
                id: PeerID(high: 0, low: number), name: "h\(number)", addresses: [],
                clientAddresses: [])
        }
    }

    private func volume(_ state: VolumeState = .started, isMarked: Bool = true) throws -> Volume {
        var head = try VolumeHead(
            id: VolumeID(high: 0, low: 1), name: VolumeName(validating: SharedStorage.volumeName),
            state: state, generation: 1, bricksCount: 0, digest: "")
        if isMarked { head.metadata[SharedStorage.metadataKey] = "enable" }
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: [], thinArbiter: nil),
            options: [:])
    }

    private func plan(_ value: String, _ cluster: Cluster) async throws -> [PendingChange] {
        let change = try SharedStorageChange([SharedStorage.optionKey: value], cluster)
        return try await #require(change).plan()
    }

    @Test func bricksGoToAtMostThreeReachableNodes() async throws {
        let many = try await plan("enable", Cluster(up: [1, 2, 3, 5]))
        #expect(many[0].text.hasSuffix("on h3:/b, h5:/b, h1:/b"))
        let two = try await plan("enable", Cluster(up: [1, 4]))
        #expect(two[0].text.hasSuffix("on h4:/b, h1:/b"))
        await #expect(throws: GD2Error.self) { try await plan("enable", Cluster(up: [1])) }
    }

    @Test func interruptedEnableResumes() async throws {
        let changes = try await plan("enable", Cluster(present: volume(.created)))
        #expect(changes.map(\.action) == [.start])
    }

    @Test func volumeCreatedByHandIsLeftAlone() async throws {
        let cluster = Cluster(present: try volume(.created, isMarked: false))
        await #expect(throws: GD2Error.self) { try await plan("enable", cluster) }
        #expect(try await plan("disable", cluster).isEmpty)
    }

    @Test func onlyADeletionUnmounts() throws {
        let shared = try volume()
        var update = VolumeUpdate(old: nil, new: [:], peers: [:]) { _ in false }
        #expect(!SharedStorageMount.isDisabled(by: update))
        update.old = [shared.id: shared]
        #expect(SharedStorageMount.isDisabled(by: update))
        update.isUnderGlusterd = true
        #expect(!SharedStorageMount.isDisabled(by: update))
        update.isUnderGlusterd = false
        update.new = [shared.id: try volume(.stopped)]
        #expect(!SharedStorageMount.isDisabled(by: update))
    }

    @Test func unreadableVolumeIDIsAnError() throws {
        try TemporaryFolder.with { path in
            try SharedStorageHandlers.setAside(path + "/missing", as: "old")
            try Data().write(to: URL(filePath: path + "/file"))
            #expect(throws: GD2Error.self) {
                try SharedStorageHandlers.setAside(path + "/file/b", as: "old")
            }
        }
    }

    @Test func filesOfADeletedVolumeAreKept() throws {
        try TemporaryFolder.with { path in
            let files = FileManager.default
            try files.createDirectory(atPath: path + "/b/snaps", withIntermediateDirectories: true)
            try SharedStorageHandlers.setAside(path + "/b", as: "old")
            #expect(files.fileExists(atPath: path + "/b.old/snaps"))
            #expect(!files.fileExists(atPath: path + "/b"))
        }
    }
}
