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
            _ findings: [FindingInfo], _ condition: String? = "healthy", uncertain: Set<String> = []
        ) -> [String] {
            var volume = VolumeHealthInfo(id: "1", name: "gv0", state: "stopped")
            volume.condition = condition
            var found = DoctorInfo(node: "h1", checks: 1, findings: findings)
            found.volumes = [volume]
            let new = AnnouncedHealth(events)
                .changes(to: found, peers: ["h3": "3"], uncertain: uncertain).map(\.event)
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

    @Test func aBusyNodePostponesChecksUnlessANodeHasFailed() {
        var schedule = WatchSchedule()
        func isDue(_ seconds: Int, nodes: UInt64 = 3, isBusy: Bool = false) -> Bool {
            schedule.begin(
                at: .seconds(seconds), alive: Set((0..<nodes).map { PeerID(high: 0, low: $0) }),
                offline: [], isBusy: isBusy, hasPending: false)
        }
        let idle = [isDue(0), isDue(45), isDue(60)]
        let busy = [isDue(225, isBusy: true), isDue(240, isBusy: true)]
        let failed = isDue(255, nodes: 2, isBusy: true)
        #expect(idle == [true, false, true] && busy == [false, true] && failed)
    }

    @Test func stoppingAVolumeEndsItsCondition() {
        var log = Log()
        let rounds = [log.announce([], nil), log.announce([], "degraded"), log.announce([], nil)]
        #expect(rounds.map(\.count) == [0, 1, 1])
        #expect(AnnouncedHealth(log.events).volumes.isEmpty)
    }
}
