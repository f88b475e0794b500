import GlusterModel
import GlusterRPC
import StoreMirror
import Testing

@testable import PmapService

@Suite struct CLIViewTests {
    private let nodes = (1...3).map { PeerID(high: 1, low: UInt64($0)) }
    private var cluster = ClusterState()
    private var volume: Volume

    init() throws {
        var bricks: [Brick] = []
        for index in 0..<6 {
            let (node, host) = (nodes[index % 3], "h\(index % 3)")
            cluster.peers[node] = Peer(id: node, name: host, addresses: [host], clientAddresses: [])
            bricks.append(
                Brick(
                    id: BrickID(high: 2, low: UInt64(index)), peer: node,
                    path: try BrickPath(validating: "/b\(index)"), index: index))
        }
        let head = VolumeHead(
            id: VolumeID(high: 3, low: 1), name: try VolumeName(validating: "gv0"),
            state: .started, generation: 1, bricksCount: 6, digest: "")
        let topology = Topology(layout: .replicate(copies: 3, arbiter: false), bricks: bricks)
        volume = Volume(head: head, topology: topology, options: [:])
    }

    private var view: CLIView { CLIView(cluster: cluster, own: nodes[0]) }

    @Test func distCountFollowsTheRelease() {
        #expect(view.info(volume, snapshotsCount: 0, release: .v10)["volume0.dist_count"] == "3")
        #expect(view.info(volume, snapshotsCount: 0, release: .v11)["volume0.dist_count"] == "2")
    }

    @Test mutating func credentialsAreNeverShownAndAccessListsOnlyIfAllowed() {
        volume.options = ["auth.allow": "h9", "features.s3plugin-seckey": "x", "a.b": "on"]
        var caller = view
        let usual = caller.info(volume, snapshotsCount: 0, release: .v10)
        #expect(usual["volume0.opt_count"] == "1" && usual["volume0.option.a.b"] == "on")
        caller.showsAccessLists = true
        let full = caller.info(volume, snapshotsCount: 0, release: .v10)
        #expect(full["volume0.opt_count"] == "2" && full["volume0.option.auth.allow"] == "h9")
    }

    @Test func defaultSettingAllowsOnlyANamedVolume() {
        let setting = RemoteQueries(rawValue: PmapConfiguration().remoteQueries)
        #expect(setting?.allows(.volume("gv0")) == true)
        #expect(setting?.allows(.volumeAfter(nil)) == false)
        #expect(setting?.allows(.volumeNames) == false)
        #expect(!RemoteQueries.off.allows(.volume("gv0")))
    }

    @Test mutating func reportsOfUnreachableNodesAreIgnored() throws {
        var reports: [PeerID: VolumeReport] = [:]
        for (index, node) in nodes.enumerated() {
            reports[node] = VolumeReport(
                volume: volume.id, bootID: "", incarnation: IncarnationID(high: 4, low: 1),
                headRevision: 1, converged: true,
                bricks: [BrickReport(index: index, path: "", phase: .online, pid: 7, port: 49_152)])
        }
        cluster.reports[volume.id] = reports
        let status = CLIStatus(view: view, volume: volume, live: [nodes[0]], daemonKinds: [:])
        let values = try status.values(for: CLIRequest.Status(command: 0x100, volume: "gv0"))
        #expect(values["count"] == "2")
        #expect(values["brick0.path"] == "/b0" && values["brick0.status"] == "1")
        #expect(values["brick1.path"] == "/b3" && values["brick1.status"] == "0")
    }

    @Test mutating func listingContinuesAfterADeletedVolume() {
        cluster.volumes[volume.id] = volume
        let index = VolumeIndex(cluster)
        #expect(index.volumes(after: "gv").count == 1)
        #expect(index.volumes(after: "gv0").isEmpty)
    }
}
