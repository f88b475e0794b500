import Feature
import FeatureAPI
import FeatureModel
import GlusterModel
import Testing

@testable import FeatureControl

struct SessionBacklogTests {
    private static let now = 1_000_000

    /// In each set, the first brick was synced last and the second brick looks a day behind.
    private func finding(_ session: GeoSession, waiting seconds: Int?) throws -> FeatureFinding? {
        var lines: [Int: GeoCalls.WorkerLine] = [:]
        for index in 0..<4 {
            let isFirst = index % 2 == 0
            let role = isFirst ? "Active" : "Passive"
            var worker = GeorepWorker(
                host: "", peerID: "", brick: "",
                status: session.state == .started ? role : session.state.rawValue)
            worker.lastSynced = isFirst ? 2 : 1
            var line = GeoCalls.WorkerLine(remote: session.volumeID, brick: index, worker: worker)
            let age: Int? = index == 2 ? seconds : isFirst ? 0 : 86_400
            line.copiedUntil = age.map { Self.now - $0 }
            lines[index] = line
        }
        return SessionBacklog(session, of: try GeoVolumes.volume([session]))
            .finding(lines, now: Self.now)
    }

    @Test(arguments: [
        (GeorepSession.State.started, "status gv0"), (.paused, "resume gv0 far1::copy"),
        (.stopped, "start gv0 far1::copy"),
    ])
    func theCommandDependsOnTheState(state: GeorepSession.State, command: String) throws {
        let session = GeoVolumes.session(state)
        #expect(try finding(session, waiting: 0) == nil)
        #expect(try finding(session, waiting: 600) == nil)
        #expect(try finding(session, waiting: nil) == nil)
        let found = try #require(try finding(session, waiting: 660))
        #expect(found.code == "GEO_REPLICATION_BEHIND" && found.why.contains("11 min"))
        #expect(found.command == "glustercli geo-replication \(command)")
    }

    @Test func aBandwidthLimitIsNamedAsTheCause() throws {
        var session = GeoVolumes.session()
        session.options["rsync-options"] = "--bwlimit=1"
        #expect(try finding(session, waiting: 660)?.command.hasSuffix("--reset") == true)
    }

    @Test(arguments: [("1", 45), ("30s", 1_205), ("5min", 12_005), ("abc", 605), ("0", 45)])
    func theLimitFollowsTheRolloverTime(value: String, seconds: Int) throws {
        var volume = try GeoVolumes.volume()
        volume.options["changelog.rollover-time"] = value
        #expect(SessionBacklog(GeoVolumes.session(), of: volume).limitSeconds == seconds)
    }
}
