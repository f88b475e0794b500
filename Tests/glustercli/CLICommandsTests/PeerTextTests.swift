import CLIClient
import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct PeerTextTests {
    private static func peer(_ name: String, online: Bool = true) -> PeerInfo {
        PeerInfo(
            id: "id-\(name)", name: name, peerAddresses: ["\(name):24008"],
            clientAddresses: ["\(name):24007"], online: online,
            metadata: ["owner": "ann", "_zone": "z1"])
    }

    private static var peers: [PeerInfo] {
        var own = peer("h1")
        own.isSelf = true
        own.role = "voter"
        var ahead = peer("h2")
        ahead.role = "voter"
        ahead.clockSkewMs = 1_250
        ahead.heardSecondsAgo = 0
        var dead = peer("h3", online: false)
        dead.role = "client"
        dead.clockSkewMs = -4
        dead.heardSecondsAgo = 3_725
        dead.message = "timed out"
        return [own, ahead, dead, peer("h4", online: false)]
    }

    @Test func statusShowsWhichNodesAreReachable() {
        #expect(
            PeerText.status(Self.peers) == """
                NAME  ID     ROLE       REACHABLE        CLOCK SKEW  LAST SEEN      REASON
                h1    id-h1  voter      yes (this node)  -           -              -
                h2    id-h2  voter      yes              +1.2 s      0 s ago        -
                h3    id-h3  non-voter  no               -4 ms       1 h 2 min ago  timed out
                h4    id-h4  -          no               -           -              -

                """)
    }

    @Test func statusListsPendingCleanup() {
        var dead = Self.peer("h3", online: false)
        dead.leftToClean = [
            LeftToCleanInfo(
                volume: "gv0", volumeID: "v", job: "j1", bricks: ["/b/1", "/b/2"],
                since: "2026-11-21T17:00:00Z")
        ]
        let line =
            "will clean up /b/1, /b/2 of volume gv0 when the node is back online "
            + "(job j1, pending since "
            + "2026-11-21T17:00:00Z)\n"
        #expect(PeerText.status([dead]).hasSuffix("\nh3: " + line))
        #expect(PeerText.show(dead).contains("\nCleanup: " + line))
        var online = Self.peer("h3", online: true)
        online.leftToClean = dead.leftToClean
        #expect(PeerText.show(online).contains("Cleanup: has not finished cleaning up /b/1, /b/2"))
    }

    @Test func statusListsFences() {
        var dead = Self.peer("h3", online: false)
        dead.fences = [
            FenceInfo(
                volume: "gv0", volumeID: "v", generation: 2, by: "uid 0", job: "j1",
                since: "2026-11-21T17:00:00Z")
        ]
        let line =
            "fenced because the node was unreachable when uid 0 changed volume gv0 at "
            + "2026-11-21T17:00:00Z (job j1). Before you start the node, make sure that it can "
            + "reach the other nodes; otherwise, it could serve the volume with an outdated "
            + "brick list\n"
        #expect(PeerText.status([dead]).hasSuffix("\nh3: " + line))
        #expect(PeerText.show(dead).contains("\nFence: " + line))
    }

    @Test func showHasALineForEachProperty() {
        var peer = Self.peers[2]
        peer.zone = "z1"
        #expect(
            PeerText.show(peer) == """
                Name: h3
                ID: id-h3
                Online: no
                Role: non-voter
                Zone: z1
                Addresses: h3:24008
                Client addresses: h3:24007
                Clock skew: -4 ms
                Last seen: 1 h 2 min ago
                Reason: timed out
                Metadata: owner=ann

                """)
    }

    @Test func tokensHaveCreationAndExpiry() {
        let tokens = [TokenInfo(id: "t1", created: 0, expires: 3_600, usesLeft: 2)]
        #expect(
            PeerText.tokens(tokens) == """
                ID  CREATED               EXPIRES               USES LEFT
                t1  1970-01-01T00:00:00Z  1970-01-01T01:00:00Z  2

                """)
    }

    @Test func clusterStatusHasQuorumAndWarnings() {
        var cluster = ClusterInfo(id: "c1", epoch: 3, node: .init(id: "id-h1", name: "h1"))
        cluster.peersUp = 2
        cluster.peersTotal = 3
        cluster.isWritable = true
        cluster.isDegraded = true
        cluster.quorum = .init(
            voters: ["h1", "h2", "h3"], votersUp: 2, votersNeeded: 2, votersWanted: 3)
        cluster.plan = "waits for h3"
        cluster.warnings = ["peer h3 does not answer since 12 s: timed out"]
        #expect(
            ClusterText.status(cluster) == """
                Cluster: c1, epoch 3
                Node: h1 (id-h1)
                State: degraded
                Peers: 2 of 3 up
                Changes: possible
                Voters: 2 of 3 up, 2 needed: h1, h2, h3
                Plan: waits for h3
                Warning: peer h3 does not answer since 12 s: timed out

                """)
    }

    @Test func membersAndSnapshotsAreTables() {
        let member = MemberInfo(
            id: "8e9e05c5", peerID: "id-h1", name: "h1", role: "leader", healthy: true,
            version: "3.5.16", databaseBytes: 2_048, raftIndex: 17)
        #expect(
            ClusterText.members(MembersInfo(members: [member], plan: "", votersWanted: 1)) == """
                NAME  MEMBER    ROLE    HEALTHY  VERSION  DATABASE  RAFT INDEX  NOTE
                h1    8e9e05c5  leader  yes      3.5.16   2.0 KiB   17          -
                Target voter count: 1
                Plan: nothing to do

                """)
        var unknown = MemberInfo(
            id: "8e9e05c5", peerID: "id-h1", name: "h1", role: "voter", healthy: false,
            version: "", databaseBytes: 0, raftIndex: 0)
        unknown.message = "timed out"
        var found = MembersInfo(members: [unknown], plan: "", votersWanted: 1)
        found.missing = ["plan: h1 leads: it does not answer"]
        #expect(
            ClusterText.members(found) == """
                NAME  MEMBER    ROLE   HEALTHY  VERSION  DATABASE  RAFT INDEX  NOTE
                h1    8e9e05c5  voter  no       -        -         -           timed out
                Target voter count: 1
                Plan: unknown
                Missing: plan: h1 leads: it does not answer

                """)
        let snapshot = SnapshotInfo(
            name: "s1", path: "/s1", created: 86_400, bytes: 1_024, revision: 9, digest: "ab",
            damaged: true, message: "digest differs")
        #expect(
            ClusterText.snapshots([snapshot]) == """
                NAME  CREATED               SIZE     REVISION  STATE
                s1    1970-01-02T00:00:00Z  1.0 KiB  9         damaged: digest differs

                """)
    }

    @Test func parsesAndEscapesMetadata() throws {
        #expect(RoutePath.escaped("a b&ü") == "a%20b%26%C3%BC")
        #expect(try Pairs.parse(["a=1", "b=x=y", "c="]) == ["a": "1", "b": "x=y", "c": ""])
        #expect(throws: GD2Error.self) { try Pairs.parse(["=x"]) }
    }
}
