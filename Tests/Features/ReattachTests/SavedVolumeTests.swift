import Feature
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

private let volumeID = VolumeID(high: 0, low: 1)

/// A replica 2 volume. Even-numbered bricks are on h1, and odd-numbered bricks are on h2.
private func gv0(bricks count: Int = 2, generation: Int = 1) throws -> Volume {
    let bricks = try (0..<count).map { index in
        Brick(
            id: BrickID(high: 0, low: UInt64(index)),
            peer: PeerID(high: 0, low: UInt64(index % 2 + 1)),
            path: try BrickPath(validating: "/b\(index)"), index: index)
    }
    let head = VolumeHead(
        id: volumeID, name: try VolumeName(validating: "gv0"), state: .started,
        generation: generation, bricksCount: count, digest: "")
    return Volume(
        head: head,
        topology: Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks),
        options: [:])
}

private func record(_ volume: Volume, on node: UInt64, isLost: Bool = true) -> FormerVolume {
    let peer = PeerID(high: 0, low: node)
    var record = FormerVolume(id: volume.id, name: volume.name)
    record.definition = .init(volume, on: peer)
    if isLost {
        record.unowned = volume.bricks(of: peer)
    } else {
        record.trash = volume.bricks(of: peer).map { .init($0, since: 0) }
    }
    return record
}

private final class Core: QuietCore {
    let stored: [Volume]
    /// Each node's record, keyed by node number.
    let records: [UInt64: FormerVolume]
    let attached = Mutex<Volume?>(nil)
    let down = Mutex<UInt64?>(nil)
    let failure = Mutex<GD2Error?>(nil)

    init(_ records: [UInt64: FormerVolume], stored: [Volume] = []) {
        (self.records, self.stored) = (records, stored)
    }

    func attach(as name: String? = nil, discardsData: Bool = false) async throws -> Volume? {
        let call = RouteCall(caller: "test", parameters: [:])
        _ = try await SavedVolume("gv0", self).attach(
            as: name, fence: nil, discardsData: discardsData, for: call)
        return attached.withLock(\.self)
    }

    func attach(_ volume: Volume, on present: Set<PeerID>, fence: [String]?, for call: RouteCall?)
        async throws(GD2Error)
    { attached.withLock { $0 = volume } }
    func volume(_ name: String) async throws(GD2Error) -> Volume {
        guard let volume = stored.first else { throw GD2Error(.notFound, "no volume") }
        return volume
    }
    func volumes() async throws(GD2Error) -> [Volume] { stored }
    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        Set(records.keys.map { PeerID(high: 0, low: $0) })
    }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        peers.reduce(into: [:]) { answers, peer in
            guard let record = records[peer.low], down.withLock({ $0 }) != peer.low else { return }
            answers[peer] = ([record] as? Answer ?? record as? Answer).map { .success($0) }
            if let error = failure.withLock({ $0 }) { answers[peer] = .failure(error) }
        }
    }
}

@Suite struct SavedVolumeTests {
    @Test func theNewestTopologyWins() async throws {
        let newest = try gv0(bricks: 6, generation: 3)
        let core = Core(
            [1: record(try gv0(bricks: 4, generation: 2), on: 1), 2: record(newest, on: 2)],
            stored: [try gv0()])
        let finding = try #require(try await UnownedBricks.examine(core).first)
        #expect(finding.why.hasSuffix("not part of any volume: h1:/b2, h2:/b3, h2:/b5"))
        #expect(try await core.attach() == newest)
    }

    @Test func aFailedQueryKeepsTheProblemOpen() async throws {
        let core = Core([1: record(try gv0(), on: 1)])
        core.failure.withLock { $0 = GD2Error(.timedOut, "timed out") }
        let found = try await UnownedBricks.examine(core)
        #expect(found.map(\.isReported) == [false])
        #expect(found.first?.gap == CheckGap(isClusterWide: true))
        core.failure.withLock { $0 = GD2Error(.conflict, "upgrade") }
        #expect(try await UnownedBricks.examine(core).isEmpty)
    }

    @Test func bricksFollowNodesThatHaveNewIDs() async throws {
        let core = Core([7: record(try gv0(), on: 1), 8: record(try gv0(), on: 2)])
        #expect(try await core.attach()?.topology.bricks.map(\.peer.low) == [7, 8])
    }

    @Test func aBrickOfAnUnknownNodeBecomesAStoppedPlaceholder() async throws {
        let core = Core([1: record(try gv0(), on: 1)])
        let error = await #expect(throws: GD2Error.self) { try await core.attach() }
        #expect(error?.message.contains("Add the node back to the cluster first") == true)
        let volume = try await core.attach(discardsData: true)
        #expect(volume?.head.resetting == [1] && volume?.topology.bricks[1].peer.low == 1)
    }

    @Test func aDeletedVolumeNeedsABrickOfEachSet() async throws {
        var volume = try gv0()
        for place in 0...1 {
            volume.topology.bricks[place].space = BrickSpace(
                device: "/d", provisioner: "btrfs", bytes: 1)
        }
        var records = [1, 2].reduce(into: [UInt64: FormerVolume]()) { all, node in
            all[node] = record(volume, on: node, isLost: false)
        }
        records[1]?.trash = []
        #expect(try await Core(records).attach()?.head.resetting == [0])
        records[2]?.trash[0].isPurging = true
        let core = Core(records)
        let error = await #expect(throws: GD2Error.self) { try await core.attach() }
        #expect(error?.message.contains("h1:/b0, h2:/b1") == true)
    }

    @Test func aBrickThatGD2DidNotCreateIsNotNeededInTheTrash() async throws {
        var volume = try gv0()
        volume.topology.bricks[1].space = BrickSpace(device: "/d", provisioner: "btrfs", bytes: 1)
        var records = [1, 2].reduce(into: [UInt64: FormerVolume]()) { all, node in
            all[node] = record(volume, on: node, isLost: false)
        }
        records[1]?.trash = []
        let restored = try #require(try await Core(records).attach())
        #expect(restored.head.resetting ?? [] == [])
    }

    @Test func aNameThatIsInUseIsRefused() async throws {
        var other = try gv0()
        other.head.id = VolumeID(high: 0, low: 2)
        let core = Core([1: record(try gv0(), on: 1)], stored: [other])
        let error = await #expect(throws: GD2Error.self) { try await core.attach() }
        #expect(error?.message.contains("its name is in use") == true)
    }

    @Test func theLatestOptionsWin() async throws {
        for newer: UInt64 in [1, 2] {
            var records = [1: record(try gv0(), on: 1), 2: record(try gv0(), on: 2)] as [UInt64: _]
            records[newer]?.definition?.options = ["features.shard": "on"]
            records[newer]?.definition?.revision = 9
            #expect(try await Core(records).attach()?.options == ["features.shard": "on"])
        }
    }

    @Test(arguments: [1, 2]) func aReplacedBrickBlocksOnlyIfItIsAQuorum(quorum: Int) async throws {
        var stored = try gv0()
        stored.options = ["cluster.quorum-type": "fixed", "cluster.quorum-count": "\(quorum)"]
        var newest = try gv0(generation: 2)
        newest.topology.bricks[1] = Brick(
            id: BrickID(high: 0, low: 9), peer: PeerID(high: 0, low: 1),
            path: try BrickPath(validating: "/new"), index: 1)
        // h2 was down during the replacement, so it has no definition.
        let core = Core(
            [1: record(newest, on: 1), 2: FormerVolume(id: stored.id, name: stored.name)],
            stored: [stored])
        #expect((try? await core.attach()) == (quorum == 2 ? newest : nil))
    }

    @Test func bricksAddedSinceTheRestoreAreNotDropped() async throws {
        let old = try gv0(generation: 2)
        let core = Core(
            [1: record(old, on: 1), 2: FormerVolume(id: old.id, name: old.name)],
            stored: [try gv0(bricks: 4, generation: 2)])
        let error = await #expect(throws: GD2Error.self) { try await core.attach() }
        #expect(error?.message.contains("h2:/b3 from the volume, but clients may have") == true)
    }

    private func trashed(_ original: Volume) -> [UInt64: FormerVolume] {
        var volume = original
        for place in volume.topology.bricks.indices {
            volume.topology.bricks[place].space = BrickSpace(
                device: "/d", provisioner: "btrfs", bytes: 1)
        }
        return [1: record(volume, on: 1, isLost: false), 2: record(volume, on: 2, isLost: false)]
    }

    @Test func aNewNameReplacesAllOldNames() async throws {
        var (volume, other) = (try gv0(), try gv0())
        volume.head.formerNames = [try VolumeName(validating: "first")]
        volume.options = ["cluster.read-subvolume": "gv0-client-1"]
        other.head.id = VolumeID(high: 0, low: 2)
        other.head.name = try VolumeName(validating: "first")
        let core = Core(trashed(volume), stored: [other])
        for name in [nil, "first", "a b"] as [String?] {
            await #expect(throws: GD2Error.self) { try await core.attach(as: name) }
        }
        let restored = try #require(try await core.attach(as: "new"))
        #expect(restored.allNames.map(\.description) == ["new"])
        #expect(restored.head.volfileName == restored.name)
        #expect(restored.options == ["cluster.read-subvolume": "new-client-1"])
    }

    @Test func aNewNameNeedsEveryReplica() async throws {
        var records = trashed(try gv0())
        records[2]?.definition = nil
        let core = Core(records)
        let error = await #expect(throws: GD2Error.self) { try await core.attach(as: "new") }
        #expect(error?.code == .unavailable)
    }

    @Test func anInterruptedRenameNeedsEveryReplica() async throws {
        var records = trashed(try gv0())
        records[1]?.healNames = [try VolumeName(validating: "new")]
        let core = Core(records)
        core.down.withLock { $0 = 2 }
        let error = await #expect(throws: GD2Error.self) { try await core.attach() }
        #expect(error?.message.contains("would never heal") == true)
        #expect(try await core.attach(discardsData: true) != nil)
    }

    @Test func aVolumeFromTheTrashResumesNoWork() async throws {
        var volume = try gv0()
        let task = VolumeTask(id: "3", command: "", startedMs: 0, for: volume.topology)
        volume.head.tasks = [
            "quota": task, "rebalance": task, "geo-replication": task, "snapshot-schedules": task,
        ]
        volume.options = ["features.quota": "on"]
        let restored = try #require(try await Core(trashed(volume)).attach())
        #expect(restored.head.tasks?.keys.sorted() == ["quota", "rebalance"])
        #expect(restored.head.tasks?["rebalance"]?.isStopped == true)
        #expect(restored.quotaVersion == 3 && LimitRecovery.isPending(restored))
    }
}
