import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import Testing

@testable import RESTControl

/// `id` is `CODE KIND NAME`.
private func finding(_ id: String, node: String? = nil, severity: String = "error") -> FindingInfo {
    let parts = id.split(separator: " ").map(String.init)
    var finding = FindingInfo(
        code: parts[0], severity: severity, kind: parts[1], name: parts.dropFirst(2).first, why: "",
        next: "", command: "")
    finding.node = node ?? finding.node
    return finding
}

private func deviceGaps(_ result: Result<[FeatureFinding], GD2Error>) -> CheckGaps {
    let check = HealthCheck("devices", codes: ["DEVICE_FILLS"], examine: DemoFeature.examine)
    var gaps = CheckGaps()
    gaps.record(result, of: check)
    return gaps
}

@Suite struct CausesTests {
    private func roots(
        _ findings: [FindingInfo], third: SurveyedBrick.State, failed: String? = nil
    ) throws -> [String] {
        var volume = try SurveyedVolume.sample()
        volume.bricks[2].state = third
        let failed = failed.map { [volume.bricks[2].brick.id: $0] } ?? [:]
        return Causes(findings, [volume], failed: failed).link(findings).filter { $0.cause == nil }
            .map(\.code)
    }

    private static let heals = finding("HEALS_PENDING volume gv0")
    private static let offline = finding("BRICK_OFFLINE brick h3:/b2", node: "h3")
    private static let dead = [
        finding("PEER_SILENT node h3"), finding("VOTER_SILENT cluster", node: "h3"),
        finding("BRICK_UNKNOWN volume gv0", node: "h3"), heals,
    ]

    @Test func aDeadNodeIsOneProblem() throws {
        #expect(try roots(Self.dead, third: .unreachable("")) == ["PEER_SILENT"])
        let planned = Self.dead + [finding("PEER_IN_MAINTENANCE node h3")]
        #expect(try roots(planned, third: .unreachable("")) == ["PEER_IN_MAINTENANCE"])
    }

    @Test func unrelatedProblemsStayOnTheirOwn() throws {
        let all =
            Self.dead + [finding("SPLIT_BRAIN volume gv0"), finding("HEALS_PENDING volume b")]
        #expect(
            try roots(all, third: .unreachable("")) == [
                "PEER_SILENT", "SPLIT_BRAIN", "HEALS_PENDING",
            ])
        let pmap = [finding("PROGRAM_SILENT node h3"), Self.offline, Self.heals]
        #expect(try roots(pmap, third: .offline("")) == ["PROGRAM_SILENT", "BRICK_OFFLINE"])
    }

    @Test func aDeadNodeExplainsOnlyTheQueriesToThatNode() throws {
        let explained = [
            finding("NOT_CHECKED volume gv0", node: "h3"),
            finding("GATEWAY_DEGRADED volume gv0", node: "h3"),
        ]
        #expect(try roots(Self.dead + explained, third: .unreachable("")) == ["PEER_SILENT"])
        let others = [
            finding("NOT_CHECKED volume gv0", node: "h2"),
            finding("SNAPSHOT_INCOMPLETE volume gv0"),
        ]
        let found = try roots(Self.dead + others, third: .unreachable(""))
        #expect(found == ["PEER_SILENT", "NOT_CHECKED", "SNAPSHOT_INCOMPLETE"])
    }

    @Test func aStoreOutageExplainsATimeoutButNotADamagedRecord() throws {
        let outage = [finding("NO_QUORUM cluster")]
        let late = deviceGaps(.failure(GD2Error(.timedOut, ""))).finding(among: outage)
        #expect(late?.cause == "NO_QUORUM cluster")
        let damaged = deviceGaps(.failure(GD2Error(.internal, ""))).finding(among: outage)
        #expect(damaged?.code == "NOT_CHECKED" && damaged?.cause == nil)
    }

    @Test func aStoppedBrickdExplainsAQueryWithoutStartedVolumes() {
        let all = [
            finding("PROGRAM_SILENT node h3"), finding("NOT_CHECKED volume gv0", node: "h3"),
        ]
        let linked = Causes(all, [], failed: [:], withoutBrickd: ["h3"]).link(all)
        #expect(linked.last?.cause == "PROGRAM_SILENT node h3")
    }

    @Test func aFailedDeviceExplainsItsBricks() throws {
        let device = finding("DEVICE_FAILED volume gv0")
        let found = try roots(
            [device, Self.offline, Self.heals], third: .offline(""), failed: device.id)
        #expect(found == ["DEVICE_FAILED"])
    }
}

@Suite struct AnnouncementTests {
    private struct Log {
        var events: [EventInfo] = []

        /// Records the changes, and returns their names.
        mutating func announce(
            _ findings: [FindingInfo], _ condition: String? = "healthy",
            uncertain: Set<String> = [],
            gaps: CheckGaps = CheckGaps()
        ) -> [String] {
            var volume = VolumeHealthInfo(id: "1", name: "gv0", state: "stopped")
            volume.condition = condition
            var found = DoctorInfo(node: "h1", checks: 1, findings: findings)
            found.volumes = [volume]
            let new = AnnouncedHealth(events)
                .changes(to: found, peers: ["h3": "3"], uncertain: uncertain, gaps: gaps).map(
                    \.event)
            events += new.map {
                EventInfo(id: $0.id, name: $0.name, data: $0.data, origin: "", timestamp: "")
            }
            return new.map(\.name)
        }
    }

    @Test func aNodeThatFailsAndReturnsIsAnnouncedOnce() {
        var (log, unknown) = (Log(), finding("BRICK_UNKNOWN volume gv0"))
        unknown.cause = "PEER_SILENT node h3"
        let dead = [finding("PEER_SILENT node h3"), unknown]
        let rounds = [
            log.announce([]), log.announce(dead, "degraded"), log.announce(dead, "degraded"),
            log.announce([]), log.announce([]),
        ]
        #expect(
            rounds == [
                [], ["peer.disconnected", "health.problem", "volume.health.changed"], [],
                ["peer.connected", "health.resolved", "volume.health.changed"], [],
            ])
    }

    @Test func aProblemStaysOpenWhileItCannotBeChecked() {
        var log = Log()
        let rounds = [
            log.announce([finding("BRICK_FULL volume gv0", severity: "warning")]),
            log.announce([finding("BRICK_FULL volume gv0")]), log.announce([], uncertain: ["gv0"]),
            log.announce([]),
        ]
        #expect(rounds == [["health.problem"], ["health.problem"], [], ["health.resolved"]])
    }

    @Test func aFailedCheckKeepsOnlyItsOwnProblemsOpen() throws {
        var log = Log()
        let ids = ["BRICK_FULL volume gv0", "DEVICE_FILLS volume gv0", "DEVICE_FILLS volume gv1"]
        _ = log.announce(ids.map { finding($0) })
        _ = log.announce([], gaps: deviceGaps(.failure(GD2Error(.timedOut, ""))))
        #expect(AnnouncedHealth(log.events).problems.keys.sorted() == [ids[1], ids[2]])
        let name = try VolumeName(validating: "gv0")
        let partial = FeatureFinding.notChecked("", of: name, on: nil, cause: "", command: "")
        _ = log.announce([], gaps: deviceGaps(.success([partial])))
        #expect(AnnouncedHealth(log.events).problems.keys.sorted() == [ids[1]])
        _ = log.announce([], gaps: deviceGaps(.success([])))
        #expect(AnnouncedHealth(log.events).problems.isEmpty)
    }

    @Test func aGapIsLimitedToItsCodesAndVolumes() throws {
        let name = try VolumeName(validating: "gv0")
        let one = deviceGaps(.success([FeatureFinding.skipped(name, gap: CheckGap(hiding: ["A"]))]))
        #expect(one.mayHide("A", ofVolume: "gv0") && !one.mayHide("A", ofVolume: "gv1"))
        #expect(!one.mayHide("DEVICE_FILLS", ofVolume: "gv0"))
        let all = FeatureFinding.skipped(name, gap: CheckGap(isClusterWide: true))
        #expect(deviceGaps(.success([all])).mayHide("DEVICE_FILLS", ofVolume: "gv1"))
    }

    @Test func aVolumeWithAHiddenProblemIsNotHealthy() throws {
        var log = Log()
        let sample = try SurveyedVolume.sample()
        let gap = CheckGap(hiding: ["FILES_CORRUPTED"])
        let gaps = deviceGaps(.success([FeatureFinding.skipped(sample.volume.name, gap: gap)]))
        #expect(AnnouncedHealth(log.events).codes(hiddenBy: gaps).isEmpty)
        _ = log.announce([finding("FILES_CORRUPTED volume gv0")], "degraded")
        let hidden = AnnouncedHealth(log.events).codes(hiddenBy: gaps)["gv0"] ?? []
        #expect(sample.info(codes: [], now: 0).condition == "healthy")
        #expect(sample.info(codes: [], unchecked: hidden, now: 0).condition == "unknown")
    }

    @Test func aSecondFailureOfTheSameKindIsAnnounced() {
        var log = Log()
        let one = [finding("PROGRAM_SILENT node h3")]
        let rounds = [
            log.announce(one), log.announce(one + one), log.announce(one + one), log.announce([]),
        ]
        #expect(rounds == [["health.problem"], ["health.problem"], [], ["health.resolved"]])
        #expect(log.events.map { $0.data?["count"] } == [nil, "2", nil])
    }

    @Test func aBusyNodePostponesChecksUnlessANodeHasFailed() {
        var schedule = WatchSchedule()
        func isDue(_ seconds: Int, nodes: UInt64 = 3, isBusy: Bool = false) -> Bool {
            schedule.begin(
                at: .seconds(seconds), alive: Set((0..<nodes).map { PeerID(high: 0, low: $0) }),
                offline: [], revision: 1, isBusy: isBusy, hasPending: false)
        }
        let idle = [isDue(0), isDue(45), isDue(60)]
        let busy = [isDue(225, isBusy: true), isDue(240, isBusy: true)]
        let failed = isDue(255, nodes: 2, isBusy: true)
        #expect(idle == [true, false, true] && busy == [false, true] && failed)
    }

    @Test func onlyAHealthyUnchangedClusterIsCheckedLessOften() {
        /// Returns the minutes at which checks run.
        func checks(
            findings: [FindingInfo] = [], usedBytes: (Int) -> UInt64 = { _ in 0 },
            revision: (Int) -> Int64 = { _ in 1 }
        ) -> [Int] {
            var schedule = WatchSchedule()
            return (0...8).filter { minute in
                let isDue = schedule.begin(
                    at: .seconds(60 * minute), alive: [], offline: [], revision: revision(minute),
                    isBusy: false, hasPending: false)
                var volume = VolumeHealthInfo(id: "1", name: "gv0", state: "started")
                volume.size = SizeInfo(capacity: 1 << 40, used: usedBytes(minute), free: 1 << 39)
                var found = DoctorInfo(node: "h1", checks: 1, findings: findings)
                found.volumes = [volume]
                if isDue { schedule.end(with: found) }
                return isDue
            }
        }
        #expect(checks() == [0, 1, 2, 7])
        #expect(checks(revision: { $0 < 4 ? 1 : 2 }) == [0, 1, 2, 4, 5])
        #expect(checks(usedBytes: { UInt64($0) << 20 }) == Array(0...8))
        #expect(checks(findings: [finding("BRICK_FULL volume gv0")]) == Array(0...8))
    }

    @Test func stoppingAVolumeEndsItsCondition() {
        var log = Log()
        let rounds = [log.announce([], nil), log.announce([], "degraded"), log.announce([], nil)]
        #expect(rounds.map(\.count) == [0, 1, 1])
        #expect(AnnouncedHealth(log.events).volumes.isEmpty)
    }
}
