import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct SalvagedVolumeTests {
    /// A replica 3 volume. Its bricks have the same path on the nodes 0 to 2.
    private func gv0(ids: [UInt64] = [1, 2, 3], generation: Int = 1) throws -> Volume {
        let path = try BrickPath(validating: "/disk/gv0")
        let bricks: [Brick] = ids.enumerated().map { position, id in
            Brick(
                id: BrickID(high: 0, low: id), peer: PeerID(high: 0, low: UInt64(position)),
                path: path, index: position + 6)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: generation, bricksCount: 3, digest: "")
        let topology = Topology(layout: .replicate(copies: 3, arbiter: false), bricks: bricks)
        return Volume(head: head, topology: topology, options: ["features.shard": "on"])
    }

    private func label(_ volume: Volume, _ position: Int = 0, epoch: UInt64 = 1) -> BrickLabel {
        BrickLabel(
            volume.topology.bricks[position], of: volume, cluster: ClusterID(high: 0, low: 1),
            epoch: Epoch(epoch), revision: 5)
    }

    /// The disks are on the new nodes 12, 11 and 10.
    private func disks(of volume: Volume) -> [LabelledBrick] {
        (0..<3).map { (position: Int) -> LabelledBrick in
            let own = label(volume, position)
            let peer = PeerID(high: 0, low: UInt64(12 - position))
            return LabelledBrick(own, on: peer, at: own.brick.path)
        }
    }

    private func salvage(_ volume: Volume, _ found: [LabelledBrick], stored: Volume? = nil) throws
        -> SalvagedVolume
    {
        try SalvagedVolume(label(volume), found: found, stored: stored) { "h\($0.low)" }
    }

    @Test func bricksKeepTheirOrderAndIndicesOnNewNodes() throws {
        let old = try gv0()
        let result = try salvage(old, disks(of: old).reversed())
        #expect(result.volume.topology.bricks.map(\.peer.low) == [12, 11, 10])
        #expect(result.volume.topology.bricks.map(\.index) == [6, 7, 8])
        #expect(result.volume.options == old.options)
        #expect(result.volume.head.state == .started)
        #expect(label(result.volume).version > label(old, epoch: 9).version)
        #expect(result.losses.isEmpty)
    }

    @Test func aFormerBrickAtTheSamePathIsNotUsed() throws {
        let current = try gv0(ids: [1, 2, 4], generation: 2)
        var found = disks(of: current)
        found[2] = disks(of: try gv0())[2]
        let result = try salvage(current, found)
        #expect(result.losses.count == 1)
        #expect(result.volume.head.resetting == [8])
        #expect(result.volume.topology.bricks[2].path != found[2].path)
    }

    @Test func aDiskFromBeforeAResetStaysStopped() throws {
        var current = try gv0()
        let old = disks(of: current)
        current.head.startRequests += 1
        var found = [disks(of: current)[0], old[1], old[2]]
        #expect(try salvage(current, found).volume.head.resetting == [7, 8])
        found[0].isUnfilled = true
        #expect(try salvage(current, found).losses.count == 2)
    }

    @Test func copiesAndRetiredBricksAreNotTrusted() throws {
        let volume = try gv0()
        var found = disks(of: volume)
        #expect(throws: GD2Error.self) { try salvage(volume, found + [found[0]]) }
        found[0].path = try BrickPath(validating: "/copy/gv0")
        #expect(throws: GD2Error.self) { try salvage(volume, [found[0]]) }
        found[1].isRetired = true
        #expect(try salvage(volume, found).losses.count == 2)
    }

    @Test func secretsAreOmittedAndKeepTheVolumeStopped() throws {
        var volume = try gv0()
        volume.head.credentials = TrustedCredentials(username: "hidden", password: "hidden")
        volume.head.metadata["api-token"] = "hidden"
        volume.options["features.s3plugin-seckey"] = "hidden"
        volume.noteSpellings(["features.s3plugin-seckey": "hidden "])
        let json = String(decoding: try JSONEncoder().encode(label(volume)), as: UTF8.self)
        #expect(!json.contains("hidden"))
        #expect(try salvage(volume, disks(of: volume)).volume.head.state == .stopped)
    }

    @Test func aLabelIsAheadOfAnOlderStoreThatAdmitsMoreClients() throws {
        let stored = try gv0()
        var closed = stored
        closed.options["auth.allow"] = "none"
        #expect(label(closed).isAhead(of: stored, in: Epoch(2), revision: 4))
        #expect(!label(closed).isAhead(of: stored, in: Epoch(2), revision: 6))
        #expect(!label(stored).isAhead(of: closed, in: Epoch(2), revision: 4))
    }

    @Test func aLabelIsAheadOnlyOfAStoreThatWouldHideFiles() throws {
        let (old, new) = (try gv0(), try gv0(ids: [1, 2, 4], generation: 2))
        #expect(label(new).isAhead(of: old, in: Epoch(2)))
        #expect(!label(old).isAhead(of: new, in: Epoch(2)))
        #expect(try salvage(new, disks(of: new), stored: old).losses.count == 1)
        var unsharded = old
        unsharded.options = [:]
        #expect(label(old).isAhead(of: unsharded, in: Epoch(2)))
        #expect(!label(old).isAhead(of: unsharded, in: Epoch(1)))
    }

    @Test func anImpossibleLayoutIsInconsistent() throws {
        var damaged = label(try gv0())
        #expect(damaged.isConsistent)
        damaged.topology.layout = .replicate(copies: 0, arbiter: false)
        #expect(!damaged.isConsistent)
    }
}
