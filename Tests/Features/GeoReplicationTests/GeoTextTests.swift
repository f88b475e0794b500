import FeatureAPI
import Testing

@testable import FeatureCommands

struct GeoTextTests {
    @Test func statusHasALineForEachBrick() {
        var session = GeorepSession(
            volumeID: "m", volume: "gv0", remoteUser: "root", remoteHosts: [GeorepHost("far1")],
            remoteVolumeID: "r", remoteVolume: "copy", state: .started, options: [:])
        var worker = GeorepWorker(host: "h1", peerID: "p", brick: "/b", status: "Active")
        (worker.lastSynced, worker.entries, worker.data, worker.checkpoint) = (1, 2, 3, 9)
        session.workers = [worker]
        #expect(
            GeoStatusCommand.text([session]) == """
                gv0 to far1::copy: started
                BRICK  STATUS  CRAWL  SYNCED                LAG  WAITING  FAILURES  CHECKPOINT
                h1:/b  Active  N/A    1970-01-01T00:00:01Z  -    5        0         not reached

                """)
        #expect(GeoStatusCommand.text([]) == "no geo-replication sessions\n")
    }

    @Test func parsesTheSecondaryAddress() throws {
        let request = try GeoOperations.creation("gv0", "ann@far1::copy", port: 22)
        #expect(request.remoteUser == "ann" && request.remoteHosts.first?.host == "far1")
        #expect(request.remoteVolume == "copy" && request.sshPort == nil)
        #expect(throws: (any Error).self) {
            try GeoOperations.creation("gv0", "far1:copy", port: 22)
        }
    }
}
