import GlusterModel
import Placement
import Seeded
import Testing

@Suite struct ExpansionTests {
    private static func place(_ host: Int, _ path: String) throws -> VolumeSpec.RequestedBrick {
        .init(
            peer: PeerID(high: 1, low: UInt64(host)), path: try BrickPath(validating: path))
    }

    private static func volume(
        _ spec: (inout VolumeSpec.Subvolume) -> Void, bricks: Int, thinArbiter: Bool = false
    ) throws -> Topology {
        var generator = SplitMix(seed: 3)
        var set = VolumeSpec.Subvolume(
            type: "replicate", bricks: try (0..<bricks).map { try place($0, "/b/\($0)") })
        spec(&set)
        var volume = VolumeSpec(subvolumes: [set], force: false)
        if thinArbiter { volume.thinArbiter = .peer(try place(20, "/ta")) }
        return try Placement.topology(for: volume, using: &generator)
    }

    private static func expand(
        _ topology: Topology, _ places: [VolumeSpec.RequestedBrick], force: Bool = false
    ) throws -> Expansion {
        var generator = SplitMix(seed: 5)
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
            state: .created, generation: 1, bricksCount: topology.bricks.count, digest: "")
        let volume = Volume(head: head, topology: topology, options: [:])
        return try Expansion(
            of: topology, from: volume.nextIndex, by: places, force: force, using: &generator)
    }

    /// For every layout, the result matches a volume that was created with all its sets.
    @Test(arguments: [(3, 0, false), (2, 1, false), (2, 0, true)])
    func setsAreNumberedAsInANewVolume(copies: Int, arbiters: Int, thin: Bool) throws {
        let spec = { (set: inout VolumeSpec.Subvolume) in
            (set.copies, set.arbiters) = (copies, arbiters)
        }
        let size = copies + arbiters
        let old = try Self.volume(spec, bricks: size, thinArbiter: thin)
        let whole = try Self.volume(spec, bricks: 3 * size, thinArbiter: thin)
        let done = try Self.expand(
            old, try (size..<3 * size).map { try Self.place($0, "/b/\($0)") })
        #expect(done.topology.bricks.map(\.index) == whole.bricks.map(\.index))
        #expect(done.topology.bricks.map(\.isArbiter) == whole.bricks.map(\.isArbiter))
        #expect(done.topology.bricks.map(\.path) == whole.bricks.map(\.path))
        #expect(Array(done.topology.bricks.prefix(size)) == old.bricks)
        #expect(Set(done.topology.allBricks.map(\.index)).count == done.topology.allBricks.count)
        #expect(done.topology.thinArbiter == old.thinArbiter)
    }

    @Test func aNewBrickMustNotOverlapExistingBricks() throws {
        let old = try Self.volume({ $0.type = "distribute" }, bricks: 2)
        for path in ["/b", "/b/1", "/b/1/sub", "/b-1"] {
            #expect(throws: PlacementError.self) {
                try Self.expand(old, [try Self.place(1, path)], force: true)
            }
        }
        #expect(try Self.expand(old, [try Self.place(1, "/n")]).added.map(\.index) == [2])
    }

    /// A set that was created with force does not block a valid new set.
    @Test func onlyNewSetsNeedHostsOfTheirOwn() throws {
        let old = try Self.volume({ $0.copies = 2 }, bricks: 2)
        let same = try [Self.place(5, "/n/1"), Self.place(5, "/n/2")]
        #expect(throws: PlacementError.sameHost(PeerID(high: 1, low: 5), subvolume: 1)) {
            try Self.expand(old, same)
        }
        let forced = try Self.expand(old, same, force: true)
        let good = try [Self.place(6, "/n"), Self.place(7, "/n")]
        #expect(try Self.expand(forced.topology, good).topology.subvolumes.count == 3)
    }
}
