import Testing

@testable import RESTControl

/// A change to the facts, and the finding that it must produce.
struct Ailment: Sendable, CustomTestStringConvertible {
    var code: HealthCode
    var severity: Finding.Severity
    var object: Finding.Object
    var make: @Sendable (inout HealthFacts) -> Void

    var testDescription: String { "\(code) of \(object)" }

    init(
        _ code: HealthCode, _ severity: Finding.Severity, _ object: Finding.Object,
        _ make: @escaping @Sendable (inout HealthFacts) -> Void
    ) {
        self.code = code
        self.severity = severity
        self.object = object
        self.make = make
    }
}

@Suite struct DiagnosisTests {
    private static let now: Int64 = 2_000_000_000
    private static let day: Int64 = 86_400

    /// Three healthy nodes and a healthy volume, with each value just short of causing a finding.
    static var well: HealthFacts {
        var store = HealthFacts.Store(answers: true, isWritable: true, message: "")
        store.quorum = .init(voters: 3, up: 3, needed: 2)
        store.damagedSnapshots = []
        let nodes = ["h1", "h2", "h3"].map { name in
            var node = HealthFacts.Node(name: name)
            node.report = .init(
                isOpenToJoin: false,
                certificates: [.init(use: "nodes", expires: now + 28 * day)],
                snapshotTaken: now - 48 * 3_600 + 1,
                database: .init(bytes: 799, quotaBytes: 1_000))
            node.report?.freeBytes = 256 << 20
            node.report?.runningSeconds = 60
            node.clockSkewMs = name == "h1" ? nil : name == "h2" ? 1_000 : -1_000
            node.programs = [.init(name: "gd2-rest", version: "1.0.0")]
            node.isClockSynchronized = true
            return node
        }
        var facts = HealthFacts(now: now, localNode: "h1", store: store, nodes: nodes)
        facts.volumes = [
            .init(
                name: "gv0", isReplica2WithoutArbiter: false,
                bricks: nodes.map { .init(node: $0.name, path: "/b", state: .online) })
        ]
        facts.volumes[0].subvolumes = .init(bricks: 3, needed: 2)
        facts.jobs = [.init(id: "j1", what: "start-volume", seconds: 599, progress: "")]
        facts.authorities = [.init(use: "nodes", expires: now + 365 * day)]
        facts.programs = [.init(name: "gd2-pmap", answers: true)]
        return facts
    }

    static let ailments: [Ailment] = storeAilments + nodeAilments + volumeAilments

    private static let storeAilments = [
        Ailment(.addressChanged, .error, .cluster) { facts in
            (facts.store.isWritable, facts.store.formerAddress) = (false, "10.0.0.1")
        },
        Ailment(.noQuorum, .error, .cluster) { facts in
            facts.store.isWritable = false
            facts.store.quorum = .init(voters: 3, up: 1, needed: 2)
        },
        Ailment(.storeReadOnly, .error, .cluster) { $0.store.isWritable = false },
        Ailment(.storeReadOnly, .error, .cluster) { facts in
            (facts.store.isWritable, facts.store.quorum) = (false, nil)
        },
        Ailment(.storeOverloaded, .warning, .cluster) { $0.store.overloadedVoters = ["h2"] },
        Ailment(.changesRefused, .warning, .node("h1")) { $0.store.refusedSecondsAgo = 3 },
        Ailment(.voterUnreachable, .warning, .cluster) { facts in
            facts.store.quorum = .init(voters: 3, up: 2, needed: 2)
        },
        Ailment(.endpointUnhealthy, .warning, .cluster) { facts in
            facts.store.quorum = nil
            facts.store.endpoints = [
                .init(url: "https://e1:2379", isHealthy: true, message: ""),
                .init(url: "https://e2:2379", isHealthy: nil, message: ""),
                .init(url: "https://e3:2379", isHealthy: false, message: "timed out"),
            ]
        },
        Ailment(.storeNearlyFull, .warning, .node("h2")) { facts in
            facts.nodes[1].report?.database = .init(bytes: 800, quotaBytes: 1_000)
        },
        Ailment(.storeNearlyFull, .error, .node("h2")) { facts in
            facts.nodes[1].report?.database = .init(bytes: 950, quotaBytes: 1_000)
        },
        Ailment(.snapshotOld, .warning, .cluster) { facts in
            for index in facts.nodes.indices {
                facts.nodes[index].report?.snapshotTaken = now - 48 * 3_600
            }
        },
        Ailment(.snapshotOld, .warning, .cluster) { facts in
            for index in facts.nodes.indices { facts.nodes[index].report?.snapshotTaken = nil }
        },
        Ailment(.recordUnreadable, .error, .cluster) { $0.unreadable = ["volumes/1/head"] },
        Ailment(.recordInvalid, .warning, .node("h2")) { $0.invalidValues["h2"] = ["node port 0"] },
        Ailment(.snapshotDamaged, .warning, .node("h1")) { $0.store.damagedSnapshots = ["a.db"] },
        Ailment(.twoNodesWithoutWitness, .warning, .cluster) { facts in
            facts.nodes.removeLast()
            facts.volumes = []
        },
    ]

    private static let nodeAilments = [
        Ailment(.peerInMaintenance, .warning, .node("h2")) { $0.nodes[1].isInMaintenance = true },
        Ailment(.clockWrong, .error, .node("h1")) { $0.now = 3_600 },
        Ailment(.programUnresponsive, .error, .node("h1")) { $0.programs[0].answers = false },
        Ailment(.peerUnreachable, .error, .node("h3")) { facts in
            facts.nodes[2].outage = .init(seconds: 12, why: "timed out")
            (facts.nodes[2].report, facts.nodes[2].clockSkewMs) = (nil, nil)
        },
        Ailment(.nodeUnreported, .warning, .node("h3")) { facts in
            (facts.nodes[2].report, facts.nodes[2].unreported) = (nil, "its version is 0.9.0")
        },
        Ailment(.programUnresponsive, .error, .node("h2")) { facts in
            facts.nodes[1].report?.silentPrograms = ["gd2-rest"]
        },
        Ailment(.diskNearlyFull, .warning, .node("h2")) { facts in
            facts.nodes[1].report?.freeBytes = 256 << 20 - 1
        },
        Ailment(.diskNearlyFull, .error, .node("h2")) { $0.nodes[1].report?.freeBytes = 0 },
        Ailment(.clockSkew, .warning, .node("h2")) { $0.nodes[1].clockSkewMs = 1_001 },
        Ailment(.clockSkew, .warning, .node("h3")) { $0.nodes[2].clockSkewMs = -1_001 },
        Ailment(.openJoin, .warning, .node("h2")) { $0.nodes[1].report?.isOpenToJoin = true },
        Ailment(.certificateExpires, .warning, .node("h2")) { facts in
            facts.nodes[1].report?.certificates[0].expires = now + 28 * day - 1
        },
        Ailment(.certificateExpires, .error, .node("h2")) { facts in
            facts.nodes[1].report?.certificates[0].expires = now + 3 * day - 1
        },
        Ailment(.certificateExpires, .error, .node("h2")) { facts in
            facts.nodes[1].report?.certificates[0].expires = now
        },
        Ailment(.authorityEnds, .warning, .cluster) { facts in
            facts.authorities[0].expires = now + 365 * day - 1
        },
        Ailment(.removedPeerHasKeys, .warning, .node("h9")) { facts in
            facts.removed = [.init(name: "h9", why: "being exchanged", waitingFor: ["h2: silent"])]
        },
        Ailment(.versionsMixed, .warning, .cluster) { $0.nodes[1].programs[0].version = "1.1.0" },
        Ailment(.buildRefused, .error, .node("h2")) { facts in
            facts.nodes[1].programs[0].refusal = "it reads schemas 1 to 1"
        },
        Ailment(.leftToClean, .warning, .node("h3")) { facts in
            facts.nodes[2].left = [.init(volume: "gv1", bricks: ["/c"])]
        },
        Ailment(.peerFenced, .warning, .node("h3")) { facts in
            facts.nodes[2].fences = [.init(volume: "gv1", by: "root", since: "2026-11-21")]
        },
        Ailment(.clockUnkept, .warning, .node("h3")) { facts in
            facts.nodes[2].isClockSynchronized = false
        },
        Ailment(.configIgnored, .warning, .node("h3")) { facts in
            facts.nodes[2].ignoredFiles = ["/etc/gd2/rest.toml"]
        },
        Ailment(.portBlocked, .error, .node("h3")) { facts in
            facts.nodes[2].blockedPorts = [
                .init(address: "10.0.0.3:49152", use: "brick /b1", from: "h1")
            ]
        },
        Ailment(.networkMissing, .warning, .node("h3")) { facts in
            facts.nodes[2].missingNetworks = ["office"]
        },
    ]

    private static let volumeAilments = [
        Ailment(.brickOffline, .error, .brick("h2:/b")) { facts in
            facts.volumes[0].bricks[1].state = .offline("no such folder")
        },
        Ailment(.brickOffline, .warning, .brick("h2:/b")) { facts in
            facts.volumes[0].bricks[1].state = .offline("")
            facts.volumes[0].bricks[1].work = .disk
        },
        Ailment(.brickOffline, .warning, .brick("h2:/b")) { facts in
            facts.volumes[0].bricks[1].state = .offline("")
            facts.volumes[0].bricks[1].work = .node
        },
        Ailment(.brickUnknown, .warning, .volume("gv0")) { facts in
            facts.volumes[0].bricks[1].state = .unknown("gd2-brickd of h2 does not answer")
        },
        Ailment(.splitBrainLayout, .warning, .volume("gv0")) { facts in
            facts.volumes[0].isReplica2WithoutArbiter = true
        },
        Ailment(.volumeUnreachable, .error, .volume("gv0")) { facts in
            facts.volumes[0].unreachableNode = "h2"
        },
        Ailment(.jobStuck, .warning, .job("j1")) { $0.jobs[0].seconds = 600 },
        Ailment(.storeUnresponsive, .error, .node("h1")) { facts in
            facts.store = .init(answers: false, isWritable: false, message: "")
        },
    ]

    @Test func anUnwritableVolumeFindingNamesTheMissingBricks() {
        var facts = Self.well
        facts.volumes[0].bricks[0].state = .offline("")
        facts.volumes[0].bricks[1].state = .unknown("gd2-brickd of h2 is slow")
        #expect(!Diagnosis(of: facts).findings.map(\.code).contains(.volumeUnwritable))
        facts.nodes[1].outage = .init(seconds: 9, why: "")
        let found = Diagnosis(of: facts).findings.first { $0.code == .volumeUnwritable }
        #expect(found?.object == .volume("gv0") && found?.severity == .error)
        #expect(found?.why.contains("2 of the 3 bricks") == true)
        #expect(found?.why.hasSuffix(": h1:/b, h2:/b") == true)
    }

    /// Without its gd2-store a node cannot query other nodes, so their state is unknown.
    @Test func otherNodesAreNotBlamedWhenGd2StoreIsStopped() {
        var facts = Self.well
        facts.store = .init(answers: false, isWritable: false, message: "")
        for index in 1...2 { facts.volumes[0].bricks[index].state = .unknown("it was not asked") }
        for index in facts.nodes.indices { facts.nodes[index].report = nil }
        #expect(Diagnosis(of: facts).findings.map(\.code) == [.storeUnresponsive])
    }

    @Test(arguments: [false, true]) func aPendingCleanupBlamesOnlyAKnownOutage(isDown: Bool) {
        var facts = Self.well
        facts.nodes[2].left = [.init(volume: "gv0", bricks: ["/b"])]
        if isDown { facts.nodes[2].outage = .init(seconds: 9, why: "") }
        let found = Diagnosis(of: facts).findings.first { $0.code == .leftToClean }
        #expect(found?.why.contains("/b") == false)
        #expect(found?.next.contains("start the node") == isDown)
    }

    @Test func aNewNodeIsNotBlamedForItsMissingSnapshot() {
        var facts = Self.well
        for index in facts.nodes.indices { facts.nodes[index].report?.snapshotTaken = nil }
        facts.nodes[2].report?.runningSeconds = 59
        #expect(Diagnosis(of: facts).findings.isEmpty)
    }

    @Test(arguments: [3, 4]) func anUnreachableVoterIsNamedAndReplacedOnlyByASpare(nodes: Int) {
        var facts = Self.well
        facts.store.quorum = .init(voters: 3, up: 2, needed: 2)
        facts.store.quorum?.unreachable = ["h3"]
        if nodes == 4 { facts.nodes.append(.init(name: "h4")) }
        let found = Diagnosis(of: facts).findings.first { $0.code == .voterUnreachable }
        #expect(found?.why.contains("unreachable: h3)") == true)
        #expect(found?.next.contains("another node will replace it") == (nodes == 4))
    }

    @Test func valuesJustWithinTheLimitsProduceNoFindings() {
        let found = Diagnosis(of: Self.well)
        #expect(found.findings.isEmpty)
        #expect(found.checks > 30)
    }

    @Test func everyCodeIsCovered() {
        // `volumeUnwritable` appears only together with brick findings, so it has its own test.
        let made = Set(Self.ailments.map(\.code)).union([.volumeUnwritable])
        #expect(made == Set(HealthCode.allCases))
    }

    @Test(arguments: ailments) func eachProblemProducesOneFinding(_ ailment: Ailment) {
        var facts = Self.well
        ailment.make(&facts)
        let found = Diagnosis(of: facts).findings
        #expect(found.map(\.code) == [ailment.code])
        #expect(found.first?.severity == ailment.severity)
        #expect(found.first?.object == ailment.object)
        for finding in found {
            #expect(!finding.why.isEmpty && !finding.next.isEmpty && !finding.command.isEmpty)
        }
    }

    @Test func aSingleNodeNeedsNoClockSynchronization() {
        var facts = Self.well
        facts.nodes = [facts.nodes[0]]
        facts.nodes[0].isClockSynchronized = false
        #expect(!Diagnosis(of: facts).findings.map(\.code).contains(.clockUnkept))
    }

    @Test func skipsChecksWhoseFactsAreUnknown() {
        var facts = Self.well
        facts.store.quorum = nil
        facts.store.damagedSnapshots = nil
        for index in facts.nodes.indices {
            facts.nodes[index].report?.database = nil
            facts.nodes[index].report?.snapshotTaken = nil
            facts.nodes[index].clockSkewMs = nil
        }
        let found = Diagnosis(of: facts)
        #expect(found.findings.isEmpty)
        #expect(found.checks < Diagnosis(of: Self.well).checks)
    }

    /// Recovery abandons the other voters, so it is not suggested when there is only one voter.
    @Test func doesNotSuggestRecoveryForASingleVoter() {
        var facts = Self.well
        facts.store.isWritable = false
        facts.store.message = "its data is gone"
        facts.store.quorum = .init(voters: 1, up: 0, needed: 1)
        let alone = Diagnosis(of: facts).findings.first
        #expect(alone?.code == .noQuorum && alone?.why.hasSuffix("(its data is gone)") == true)
        #expect(alone?.next.contains("gd2-etcd") == true)
        #expect(alone?.next.contains("recover") == false)
        facts.store.quorum = .init(voters: 3, up: 1, needed: 2)
        #expect(Diagnosis(of: facts).findings.first?.next.contains("recover") == true)
    }

    @Test(
        arguments: [
            (nil, true, "start gv0 force"), (.emptyDirectory, false, "start gv0 force"),
            (.emptyDirectory, true, "reset-brick gv0 h2:/b commit"),
            (.missingDirectory, true, "reset-brick gv0 h2:/b commit --create-brick-dir"),
        ] as [(HealthFacts.Brick.Disk?, Bool, String)])
    func adviceDependsOnTheDisk(disk: HealthFacts.Brick.Disk?, hasCopies: Bool, command: String) {
        var facts = Self.well
        facts.volumes[0].subvolumes = hasCopies ? .init(bricks: 3, needed: 2) : nil
        facts.volumes[0].bricks[1].state = .offline("")
        facts.volumes[0].bricks[1].disk = disk
        #expect(Diagnosis(of: facts).findings.map(\.command) == ["glustercli volume \(command)"])
    }

    @Test func aPlaceholderBelongsOnAnotherNode() {
        var facts = Self.well
        facts.volumes[0].subvolumes = .init(bricks: 3, needed: 2)
        facts.volumes[0].bricks[2] = .init(node: "h1", path: "/c", state: .offline(""))
        facts.volumes[0].bricks[2].work = .disk
        #expect(Diagnosis(of: facts).findings.first?.command.contains("replace-brick") == true)
    }

    @Test func errorsComeFirst() {
        var facts = Self.well
        facts.nodes[0].report?.isOpenToJoin = true
        facts.nodes[1].report?.isOpenToJoin = true
        facts.volumes[0].bricks[2].state = .offline("")
        let found = Diagnosis(of: facts).findings
        #expect(found.map(\.code) == [.brickOffline, .openJoin, .openJoin])
        #expect(found.map(\.object) == [.brick("h3:/b"), .node("h1"), .node("h2")])
    }

    @Test func anExpiredCAIsReportedAsExpired() {
        #expect(Diagnosis.expiry(inSeconds: -3 * 86_400) == "has expired")
        #expect(Diagnosis.expiry(inSeconds: 86_400) == "expires in 1 day")
    }

    @Test func bricksOfAnUnreachableNodeAreOneFinding() {
        var facts = Self.well
        facts.nodes[2].outage = .init(seconds: nil, why: "")
        facts.nodes[2].report = nil
        facts.volumes[0].bricks += [.init(node: "h3", path: "/a", state: .unknown("away"))]
        facts.volumes[0].bricks[2].state = .unknown("away")
        let found = Diagnosis(of: facts).findings
        #expect(found.map(\.code) == [.peerUnreachable, .brickUnknown])
        #expect(found.last?.why == "2 bricks on h3 are in an unknown state: h3 is unreachable")
        #expect(found.last?.command == "glustercli peer status")
    }
}
