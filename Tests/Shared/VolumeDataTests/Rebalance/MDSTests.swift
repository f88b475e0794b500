import Feature
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Synchronization
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

/// One node with all bricks. Each survey returns one directory.
private final class Core: QuietCore {
    let known: Volume
    /// By brick and directory. An unavailable brick has no entry.
    let marks: Mutex<[Int: [String: Bool]]>
    let actions = Mutex<[String]>([])

    init(_ layout: SubvolumeLayout, bricks count: Int, _ marks: [Int: [String: Bool]]) throws {
        let bricks = try (0..<count).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/b\(index)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: count, digest: "")
        known = Volume(head: head, topology: Topology(layout: layout, bricks: bricks), options: [:])
        self.marks = Mutex(marks)
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume { known }
    func volumes() async throws(GD2Error) -> [Volume] { [known] }
    func bricks(_ places: [BrickReq], of volume: Volume) async throws(GD2Error) -> [Brick] { [] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func peerName(_ peer: PeerID) -> String { "h1" }
    func place(of brick: Brick) -> String { "h1:\(brick.path)" }
    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { [:] }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {}

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        var answer: Answer?
        if let start = argument as? MDSCalls.Start {
            answer = marks.withLock { $0 }.mapValues { batch($0, from: start.bucket) } as? Answer
        } else if let wanted = argument as? MDSCalls.Directories {
            actions.withLock { $0.append("\(call.name) \(wanted.ids.joined()) \(wanted.bricks)") }
            answer = true as? Answer
        } else if call.name == MDSCalls.markNew.name {
            actions.withLock { $0.append(call.name) }
            answer = MDSCalls.buckets as? Answer
        }
        return peers.reduce(into: [:]) { answers, peer in
            answers[peer] = answer.map { .success($0) } ?? .failure(GD2Error(.unavailable, "down"))
        }
    }

    private func batch(_ marks: [String: Bool], from start: Int) -> MDSCalls.Batch {
        let bucket = marks.keys.compactMap { Int($0, radix: 16) }.filter { $0 >= start }.min()
        return MDSCalls.Batch(
            end: bucket.map { $0 + 1 } ?? MDSCalls.buckets,
            isMarked: marks.filter { Int($0.key, radix: 16) == bucket })
    }

    func prepared() async throws -> [String] {
        try await MDSMarks().prepare(known, self, for: .seconds(3_600))
        return actions.withLock { $0 }
    }
}

@Suite struct MDSTests {
    private let pairs = SubvolumeLayout.replicate(copies: 2, arbiter: false)

    @Test func eachDirectoryGetsExactlyOneMDS() async throws {
        let core = try Core(
            pairs, bricks: 4,
            [
                0: ["1000": false, "2000": false, "3000": false],
                1: ["1000": false, "2000": false, "3000": false],
                2: ["2000": true, "3000": true, "4000": false],
                3: ["2000": true, "3000": false, "4000": false],
            ])
        #expect(
            try await core.prepared() == [
                "layout.mark 1000 [0, 1]", "layout.mark 3000 [2, 3]", "layout.mark 4000 [2, 3]",
            ])
    }

    @Test func aMissingReplicaIsMarkedThroughAClient() async throws {
        let core = try Core(pairs, bricks: 2, [1: ["1000": false]])
        #expect(try await core.prepared() == ["layout.mark-mounted 1000 [1]", "layout.mark-new"])
    }

    @Test func anUnavailableSetDoesNotCountAsUnmarked() async throws {
        let core = try Core(.distribute, bricks: 2, [0: ["1000": false]])
        await #expect(throws: GD2Error.self) { try await core.prepared() }
        #expect(core.actions.withLock { $0 }.isEmpty)
    }

    @Test func aRepeatedRequestContinuesThePreparation() async throws {
        let core = try Core(.distribute, bricks: 1, [0: ["8000": false, "c000": false]])
        let marks = MDSMarks()
        for percent in ["45", "67"] {
            let error = await #expect(throws: GD2Error.self) {
                try await marks.prepare(core.known, core, for: .zero)
            }
            #expect(error?.fields[preparationField] == percent)
        }
        try await marks.prepare(core.known, core, for: .zero)
        #expect(
            core.actions.withLock { $0 } == [
                "layout.mark 8000 [0]", "layout.mark c000 [0]", "layout.mark-new",
            ])
    }

    @Test func aWalkNeedsEverySet() throws {
        let volume = MountedVolume(try Core(.distribute, bricks: 2, [:]).known)
        let dump = "subvolume_status[0] = 1\nfile_layouts[1].gen = 0\ngen = 3\n"
        #expect(volume.connections(in: dump) == nil)
        #expect(volume.connections(in: dump + "subvolume_status[1] = 0\n") == nil)
        #expect(volume.connections(in: dump + "subvolume_status[1] = 1\n") == "gen = 3")
    }

    @Test func anInheritedACLTakesItsMaskFromTheMode() {
        func acl(_ entries: [(UInt8, UInt8)]) -> [UInt8] {
            entries.reduce([2, 0, 0, 0]) { $0 + [$1.0, 0, $1.1, 0, 9, 0, 0, 0] }
        }
        let named = acl([(1, 7), (2, 7), (4, 5), (16, 7), (32, 5)])
        let expected = acl([(1, 6), (2, 7), (4, 5), (16, 4), (32, 0)])
        #expect(PosixACL.inherited(from: named, mode: 0o100_640) == expected)
        for length in 0..<36 {
            #expect(PosixACL.inherited(from: Array(named.prefix(length)), mode: 0o640) == nil)
        }
    }
}
