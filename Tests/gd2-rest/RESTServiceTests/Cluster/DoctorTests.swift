import Feature
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

@Suite struct DoctorTests {
    private static let own = PeerID(high: 2, low: 2)
    private static let other = PeerID(high: 7, low: 7)

    private static func report(isOpen: Bool = false) -> NodeReport {
        NodeReport(
            member: .init(
                id: 1, leader: 1, version: "3.5.16", databaseBytes: 10, quotaBytes: 1_000,
                raftIndex: 5),
            isOpenToJoin: isOpen, snapshotTaken: .max / 2)
    }

    private static func doctor(_ rest: RESTFixture) async throws -> DoctorInfo {
        let answer = try await rest.send(.get, "/v1/doctor")
        #expect(answer.status == 200)
        return try answer.value(DoctorInfo.self)
    }

    @Test func aFailedVolfileCheckIsAFinding() {
        let finding = VolfileProblems.unchecked("n2", GD2Error(.internal, "bad response"))
        #expect(finding?.name == "n2" && finding?.why.hasSuffix("bad response") == true)
    }

    @Test func aHealthyNodeHasNoFindings() async throws {
        try await RESTFixture.with { rest in
            await rest.cluster.set(
                states: [PeerState(peer: Self.own, isReachable: true, role: .voter)])
            await rest.cluster.set(nodes: [PolledNode(peer: Self.own, report: Self.report())])
            let found = try await Self.doctor(rest)
            #expect(found.findings.isEmpty)
            #expect(found.node == "n1" && found.checks > 5)
        }
    }

    @Test func olderVolumesShareOneNoteThatIsNotAFinding() async throws {
        try await RESTFixture.with { rest in
            #expect(try await Self.doctor(rest).notes == nil)
            for number in 0..<7 { try await rest.addVolume("gv\(number)", bricksOn: [Self.own]) }
            let found = try await Self.doctor(rest)
            #expect(found.notes?.map(\.code) == ["OLD_DEFAULTS"])
            #expect(!found.findings.contains { $0.code == "OLD_DEFAULTS" })
            let note = try #require(found.notes?.first)
            #expect(note.why.hasSuffix(": gv0, gv1, gv2, gv3, gv4 and 2 more"))
            #expect(
                note.command == "glustercli volume set gv0 client.keepalive-time 10 "
                    + "client.tcp-user-timeout 22 server.keepalive-time 10 "
                    + "server.tcp-user-timeout 22")
        }
    }

    @Test func aReplacedMachineIsNotedOrReportedAsNotChecked() async throws {
        try await RESTFixture.with { rest in
            let keys = try await rest.store.identity().keys
            try await rest.put([.put(key: keys.restTokenSecret, value: RESTFixture.secret)])
            #expect(try await Self.doctor(rest).notes == nil)
            try await rest.put([.put(key: keys.replacedMachine, value: Array("{}".utf8))])
            let noted = try await Self.doctor(rest)
            #expect(noted.notes?.map(\.code) == ["REMOVED_PEER_HAS_SECRET"])
            #expect(!noted.findings.contains { $0.code == "NOT_CHECKED" })

            await rest.store.refuseKeepingWatches([keys.removedPeers])
            let gap = try await Self.doctor(rest).findings.first { $0.code == "NOT_CHECKED" }
            #expect(gap?.why.contains("removed nodes") == true)
        }
    }

    private struct Outage: Error {}

    @Test func aSlowDaemonGetsTheTimeoutOfABusyHost() async throws {
        let slow = LocalDaemon(name: "gd2-brickd") { timeout in
            if timeout < Duration.seconds(5) { throw Outage() }
        }
        try await RESTFixture.with(programs: [slow]) { rest in
            let codes = try await Self.doctor(rest).findings.map(\.code)
            #expect(!codes.contains("PROGRAM_SILENT"))
        }
    }

    @Test func aConnectedDaemonThatTimesOutOnABusyHostIsNotChecked() async throws {
        let slow = LocalDaemon(name: "gd2-brickd") { _ in throw Outage() }
        try await RESTFixture.with(programs: [slow]) { rest in
            await rest.cluster.set(
                states: [PeerState(peer: Self.own, isReachable: true, role: .voter)])
            await rest.cluster.set(nodes: [PolledNode(peer: Self.own, report: Self.report())])
            let found = try await Self.doctor(rest).findings
            #expect(found.map(\.code) == ["NOT_CHECKED"])
            #expect(found.first?.why.contains("gd2-brickd") == true)
        }
    }

    @Test(arguments: [true, false])
    func aStoreOnABusyHostIsSilentOnlyIfDisconnected(isConnected: Bool) {
        var store = HealthFacts.Store(answers: false, isWritable: false, message: "")
        store.hasStatus = false
        var facts = HealthFacts(now: .max / 2, localNode: "n1", store: store, nodes: [])
        facts.markSlowDaemons(isStoreConnected: isConnected)
        #expect(
            Diagnosis(of: facts).findings.map(\.code) == (isConnected ? [] : [.storeUnresponsive]))
        #expect(facts.slowDaemons == (isConnected ? ["gd2-store"] : []))
    }

    @Sendable private static func timeOut(_ core: any VolumeCore) async throws(GD2Error)
        -> [FeatureFinding]
    {
        throw GD2Error(.timedOut, "timed out")
    }

    @Sendable private static func damaged(_ core: any VolumeCore) async throws(GD2Error)
        -> [FeatureFinding]
    {
        throw GD2Error(.internal, "damaged")
    }

    @Test func aDamagedRecordDegradesTheCluster() async throws {
        let check = HealthCheck("devices", codes: [], examine: DoctorTests.damaged)
        let part = ControlPart(
            Feature(name: "demo"), dependents: nil, credentials: nil, checks: [check])
        try await RESTFixture.with(features: [part]) { rest in
            let info = try await rest.send(.get, "/v1/cluster").value(ClusterInfo.self)
            #expect(info.isDegraded && info.warnings.contains("cannot check devices: damaged"))
        }
    }

    @Test func checksThatCannotRunShareOneFinding() async throws {
        let checks = ["b", "a"].map { HealthCheck($0, codes: [], examine: DoctorTests.timeOut) }
        let part = ControlPart(
            Feature(name: "demo"), dependents: nil, credentials: nil, checks: checks)
        try await RESTFixture.with(features: [part]) { rest in
            let found = try await Self.doctor(rest).findings.filter { $0.code == "NOT_CHECKED" }
            #expect(found.map(\.why) == ["cannot check a, b: timed out"])
        }
    }

    @Test func reportsAnUnresponsiveDaemonAndAnUnreadableRecord() async throws {
        let programs = [
            LocalDaemon(name: "gd2-pmap") { _ in throw Outage() },
            LocalDaemon(name: "gd2-brickd") { _ in },
        ]
        try await RESTFixture.with(programs: programs) { rest in
            await rest.cluster.set(
                states: [PeerState(peer: Self.own, isReachable: true, role: .voter)])
            var report = Self.report()
            report.silentPrograms = ["gd2-pmap"]
            await rest.cluster.set(nodes: [PolledNode(peer: Self.own, report: report)])
            let identity = try await rest.store.identity()
            let key = identity.keys.volumeHead(VolumeID(high: 4, low: 4))
            let written = try await rest.store.txn(
                if: [], then: [.put(key: key, value: Array("{".utf8))])
            _ = try await rest.mirror.wait(for: written.revision, timeout: .untilTheTestEnds)
            let found = try await Self.doctor(rest).findings
            #expect(found.map(\.code) == ["RECORD_UNREADABLE", "PROGRAM_SILENT"])
            #expect(found.first?.why.contains(key) == true)
            #expect(found.last?.why.contains("gd2-pmap") == true)
        }
    }

    @Test func findingsIncludeReportsAndProbesOfOtherNodes() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2", number: 7)
            try await rest.addPeer("n3", number: 8)
            await rest.cluster.set(
                states: [
                    PeerState(peer: Self.own, isReachable: true, role: .voter),
                    PeerState(
                        peer: Self.other, isReachable: true, role: .client,
                        clockSkew: .seconds(-2), seenAgo: .seconds(1)),
                    PeerState(
                        peer: PeerID(high: 8, low: 8), isReachable: false, role: .client,
                        seenAgo: .seconds(12), message: "timed out"),
                ])
            await rest.cluster.set(
                nodes: [
                    PolledNode(peer: Self.own, report: Self.report()),
                    PolledNode(peer: Self.other, report: Self.report(isOpen: true)),
                    PolledNode(
                        peer: PeerID(high: 8, low: 8), report: nil, message: "it does not answer"),
                ])
            let found = try await Self.doctor(rest).findings
            #expect(
                found.map { "\($0.severity) \($0.code) \($0.name ?? "")" } == [
                    "error PEER_SILENT n3", "warning CLOCK_SKEW n2", "warning OPEN_JOIN n2",
                ])
            #expect(found.first?.why == "n3 has been unreachable for 12 s (timed out)")
        }
    }

    /// With more than nine nodes, each node probes only some nodes, but the doctor still queries
    /// all of them.
    @Test func anUnprobedNodeThatRespondsIsNotUnreachable() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2", number: 7)
            try await rest.addPeer("n3", number: 8)
            let third = PeerID(high: 8, low: 8)
            await rest.cluster.set(
                states: [
                    PeerState(peer: Self.own, isReachable: true, role: .voter),
                    PeerState(
                        peer: Self.other, isReachable: false, role: .client,
                        message: "it was not asked yet"),
                    PeerState(peer: third, isReachable: true, role: .client, seenAgo: .zero),
                ])
            await rest.cluster.set(
                nodes: [Self.own, Self.other].map { PolledNode(peer: $0, report: Self.report()) }
                    + [PolledNode(peer: third, report: nil, message: "its version is 0.9.0")])
            let found = try await Self.doctor(rest).findings
            #expect(found.map(\.code) == ["NODE_UNREPORTED"])
            #expect(found.first?.why.contains("its version is 0.9.0") == true)
        }
    }

    @Test func aWebhookThatRejectsEventsIsReportedUntilItAcceptsOne() async throws {
        try await RESTFixture.with { rest in
            let keys = try await rest.store.identity().keys
            let hook = StoredWebhook(url: "http://r/", token: nil, secret: nil)
            var delivery = StoredDelivery()
            delivery.refused = [.init(event: "first", name: nil, message: "400", atMs: 1)]
            for (last, isFailing) in [("first", true), ("second", false)] {
                delivery.last = last
                try await rest.put([
                    .put(key: keys.webhook("a"), value: RecordCoding.encode(hook)),
                    .put(key: keys.delivery("a"), value: RecordCoding.encode(delivery)),
                ])
                try await until {
                    try await Self.doctor(rest).findings.contains { $0.code == "WEBHOOK_FAILING" }
                        == isFailing
                }
            }
        }
    }
}
