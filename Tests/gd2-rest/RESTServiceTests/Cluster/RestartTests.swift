import Feature
import GD2Error
import GlusterModel
import HTTPTypes
import Logging
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct RestartTests {
    private func volume(_ layout: SubvolumeLayout, _ options: [String: String] = [:]) throws
        -> Volume
    {
        let bricks = try (0..<layout.bricksCount).map {
            Brick(
                id: BrickID(high: 1, low: UInt64($0)), peer: PeerID(high: 1, low: UInt64($0)),
                path: try BrickPath(validating: "/b"), index: $0)
        }
        let head = VolumeHead(
            id: VolumeID(high: 1, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: bricks.count, digest: "")
        return Volume(
            head: head, topology: Topology(layout: layout, bricks: bricks), options: options)
    }

    @Test func restartInterruptsClientsOnlyIfEveryBrickIsNeeded() throws {
        let (two, three) = (
            SubvolumeLayout.replicate(copies: 2, arbiter: false),
            SubvolumeLayout.replicate(copies: 3, arbiter: false)
        )
        let dispersed = SubvolumeLayout.disperse(bricks: 3, redundancy: 1)
        for layout in [two, three, dispersed] {
            #expect(!RestartRule.interruptsClients(of: try volume(layout)))
        }
        for needy in try [
            volume(.distribute), volume(two, ["cluster.quorum-type": "auto"]),
            volume(three, ["cluster.quorum-type": "fixed", "cluster.quorum-count": "3"]),
            volume(dispersed, ["disperse.quorum-count": "3"]),
        ] {
            #expect(RestartRule.interruptsClients(of: needy))
        }
    }

    @Test(arguments: [(1, 4, false), (10, 3, false), (10, 4, true), (120, 3, true)])
    func nextBrickWaitsUntilClientsHaveReconnected(seconds: Int64, clients: Int, isAllowed: Bool)
        throws
    {
        let set = try volume(.replicate(copies: 3, arbiter: false)).topology.bricks
        let old = RunningBrick(onlineSeconds: 900, clients: 4, needsRestart: true)
        let new = RunningBrick(onlineSeconds: seconds, clients: clients, needsRestart: false)
        #expect(RestartRule.allows(set[1], of: set, [0: new, 1: old, 2: old]) == isAllowed)
        #expect(!RestartRule.allows(set[1], of: set, [0: new, 1: old]))
    }

    @Test func aFailedRestartFailsTheTaskAlsoDuringItsBackoff() async throws {
        let volume = try volume(.replicate(copies: 3, arbiter: false))
        try await SharedCluster.with { cluster, _ in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            let restarts = RollingRestarts(core: node.core, log: Logger(label: "test"))
            for _ in 0..<2 {
                await #expect(throws: GD2Error(.timedOut, "cannot restart brick /b: offline")) {
                    try await restarts.advance(volume, [volume.topology.bricks[0]]) { _ in
                        throw GD2Error(.timedOut, "offline")
                    }
                }
            }
        }
    }

    @Test func multiplexingWaitsForOlderNodes() async throws {
        try await SetOfThree.with { rest in
            let answer = try await rest.send(
                .post, "/v1/cluster/options",
                body: #"{"options":{"cluster.brick-multiplex":"Enable"}}"#)
            #expect(answer.status == 409)
            #expect(try answer.error().errors[0].message.contains("cluster-options"))
        }
    }

    @Test func opVersionErrorNamesOnlyTheBlockers() throws {
        let info = OpVersionInfo(
            set: 60_000,
            holders: [
                .init(name: "h1", opVersion: 100_000),
                .init(name: "10.0.0.9", volume: "gv0", opVersion: 70_200),
            ])
        try OpVersions.check(70_200, info)
        let error = try #require(throws: GD2Error.self) { try OpVersions.check(100_000, info) }
        #expect(
            error.message.contains("client 10.0.0.9 of volume gv0 supports only 70200")
                && !error.message.contains("h1"))
    }
}
