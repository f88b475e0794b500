import GlusterModel
import HostSystem
import Seeded
import StoreAPI
import TemporaryFolder
import Testing

@testable import StoreMirror

@Suite struct LargeViewTests {
    private let identity = StoreIdentity(
        cluster: ClusterID(high: 0, low: 1), peer: PeerID(high: 0, low: 2), epoch: Epoch(1))

    private func change(_ view: inout MirrorView, _ number: Int, isDeleted: Bool = false) -> String
    {
        let key = identity.keys.volumes + "\(number)"
        view.revision += 1
        view.values[key] =
            isDeleted
            ? nil
            : KeyValue(
                key: key, value: Array("v\(view.revision)".utf8), createRevision: 1,
                modRevision: view.revision)
        return key
    }

    /// A crash can truncate the file at any point.
    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func aTruncatedFileLoadsAsASavedView(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        try TemporaryFolder.with { directory in
            let file = ViewFile(path: directory + "/view") { _ in ["p"] }
            let read = { try DurableFile.read(file.path, atMost: .max) ?? [] }
            var view = MirrorView(identity: identity)
            for number in 0..<1_100 { _ = change(&view, number) }
            var appendBudget = try file.save(view, of: ["p"], changed: nil, appendBudget: 0)
            var saved = [(bytes: try read().count, view: view)]
            for _ in 0..<10 {
                let keys = (0..<3).map { _ in
                    let number = Int.random(in: 0..<1_200, using: &random)
                    return change(&view, number, isDeleted: .random(using: &random))
                }
                appendBudget = try file.save(
                    view, of: ["p"], changed: Set(keys), appendBudget: appendBudget)
                saved.append((try read().count, view))
            }
            let bytes = try read()
            #expect(bytes.count - saved[0].bytes < 10_000, "changes are appended")
            let ends = (0..<5).map { _ in
                Int.random(in: saved[0].bytes..<bytes.count, using: &random)
            }
            for end in ends + [bytes.count] {
                try DurableFile.replace(file.path, with: Array(bytes[..<end]))
                let (found, expected) = try (file.load(), saved.last { $0.bytes <= end }?.view)
                #expect(found?.revision == expected?.revision)
                #expect(found.map { Set($0.values.all) } == expected.map { Set($0.values.all) })
            }
            var damaged = bytes
            damaged[.random(in: 20..<saved[0].bytes, using: &random)] ^= 1
            try DurableFile.replace(file.path, with: damaged)
            #expect(throws: (any Error).self) { try file.load() }
        }
    }

    @Test(arguments: [
        ("/a/b", true), ("/a", true), ("/a/b/c", true), ("/a/bc", false), ("/a/c", false),
        ("/b", false),
    ])
    func onlyPathsInOrAboveABrickMayOverlap(path: String, overlaps: Bool) throws {
        let brick = try Brick(
            id: BrickID(high: 0, low: 1), peer: identity.peer, path: BrickPath(validating: "/a/b"),
            index: 0)
        let head = try VolumeHead(
            id: VolumeID(high: 0, low: 1), name: VolumeName(validating: "v"), state: .created,
            generation: 1, bricksCount: 1, digest: "")
        var state = ClusterState()
        state.set(
            head.id,
            Volume(
                head: head, topology: Topology(layout: .distribute, bricks: [brick]), options: [:]))
        #expect(state.mayOverlapBrick(path, on: identity.peer) == overlaps)
        #expect(!state.mayOverlapBrick(path, on: PeerID(high: 0, low: 3)))
        state.set(head.id, nil)
        #expect(!state.mayOverlapBrick(path, on: identity.peer))
    }
}
