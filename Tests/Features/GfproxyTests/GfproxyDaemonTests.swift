import Feature
import GlusterModel
import Testing

@testable import FeatureModel

@Suite struct GfproxyDaemonTests {
    private let daemon = GfproxyDaemon()
    private let peer = PeerID(high: 0, low: 1)

    private func volume(_ options: [String: String] = ["config.gfproxyd": "on"]) throws -> Volume {
        let bricks = try (1...2).map { number in
            Brick(
                id: BrickID(high: 0, low: UInt64(number)), peer: peer,
                path: try BrickPath(validating: "/b\(number)"), index: number - 1)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: 2, digest: "")
        let topology = Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks)
        return Volume(head: head, topology: topology, options: options)
    }

    private func variants(_ options: [String: String]) throws -> [String] {
        daemon.parts(of: try volume(options), on: peer).map { $0.variant }
    }

    @Test func runsOnlyWhileTheOptionIsOn() throws {
        let (on, off, unset) = try (volume(), volume(["config.gfproxyd": "off"]), volume([:]))
        #expect(daemon.isWanted(by: on, on: peer))
        #expect(!daemon.isWanted(by: off, on: peer))
        #expect(!daemon.isWanted(by: unset, on: peer))
    }

    @Test func doesNotRunForASnapshot() throws {
        var snapshot = try volume()
        snapshot.head.snapshot = ServedSnapshot(
            name: try VolumeName(validating: "s1"), id: VolumeID(high: 0, low: 2),
            origin: VolumeID(high: 0, low: 3))
        #expect(!daemon.isWanted(by: snapshot, on: peer))
    }

    @Test func isConfiguredByItsVolfileAlone() throws {
        let served = try volume()
        #expect(daemon.isGlusterFS)
        #expect(daemon.arguments(for: [served], on: peer).isEmpty)
    }

    @Test func keepsItsServedNameAfterARename() throws {
        var served = try volume()
        #expect(daemon.servedName(of: served) == "gfproxyd-gv0")
        served.head.name = try VolumeName(validating: "renamed")
        #expect(daemon.servedName(of: served) == "gfproxyd-gv0")
    }

    @Test func restartsToEnableTLS() throws {
        let (plain, encrypted) = try (variants([:]), variants(["server.ssl": "on"]))
        #expect(plain != encrypted)
    }

    @Test func restartsOnlyForOptionsThatChangeTheGraph() throws {
        let plain = try variants([:])
        let sharded = try variants(["features.shard": "on"])
        let cached = try variants(["performance.io-cache": "on"])
        let tuned = try variants(["performance.cache-size": "64MB"])
        #expect(plain.count == 1)
        #expect(Set([plain, sharded, cached]).count == 3)
        #expect(tuned == plain)
    }
}
