import Feature
import GlusterModel
import RESTAPI
import Testing
import VolumeData

@testable import RESTControl

extension SurveyedVolume {
    /// A healthy replica 3 volume on h1 to h3, whose bricks are 10 % full.
    static func sample(sets: Int = 1, options: [String: String] = [:]) throws -> SurveyedVolume {
        let bricks = try (0..<3 * sets).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)),
                peer: PeerID(high: 0, low: UInt64(index % 3 + 1)),
                path: try BrickPath(validating: "/b\(index)"), index: index)
        }
        let layout = SubvolumeLayout.replicate(copies: 3, arbiter: false)
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: bricks.count, digest: "")
        let volume = Volume(
            head: head, topology: Topology(layout: layout, bricks: bricks), options: options)
        var surveyed = SurveyedVolume(
            volume: volume,
            bricks: bricks.map { brick in
                var found = SurveyedBrick(brick, node: "h\(brick.index % 3 + 1)")
                found.vitals = BrickVitals(
                    volume: volume.id, index: brick.index, onlineSeconds: 900)
                found.vitals?.rootMode = 0o755
                found.vitals?.heal = HealBacklog(count: HealCount(entries: 0, isOnline: true))
                return found
            })
        surveyed.fill(0..<bricks.count, to: 10)
        return surveyed
    }

    mutating func fill(_ indices: Range<Int>, to percent: UInt64) {
        for index in indices {
            bricks[index].vitals?.space = BrickUsage(
                fileSystem: UInt64(index), capacityBytes: 100 << 30, usedBytes: percent << 30,
                freeBytes: (100 - percent) << 30)
        }
    }

    mutating func setBacklog(_ entries: [Int], idleSeconds: Int64 = 0) {
        for (index, count) in entries.enumerated() {
            bricks[index].vitals?.heal?.count.entries = count
            bricks[index].vitals?.heal?.idleSeconds = idleSeconds
        }
    }

    fileprivate var findings: [FeatureFinding] {
        SpaceHealth.findings(of: self) + HealHealth.findings(of: self, splitBrains: [])
    }

    /// For example `degraded 0 HEALS_PENDING`. Errors end with `!`.
    fileprivate var summary: String {
        let info = info(codes: Set(findings.map(\.code)), now: 0)
        return
            (["\(info.condition ?? "-") \(info.toleratedFailures ?? -1)"]
            + findings.map { $0.code + ($0.isError ? "!" : "") }).joined(separator: " ")
    }
}

@Suite struct SurveyTests {
    private func summary(
        sets: Int = 1, options: [String: String] = [:], _ change: (inout SurveyedVolume) -> Void
    ) throws -> String {
        var volume = try SurveyedVolume.sample(sets: sets, options: options)
        change(&volume)
        return volume.summary
    }

    @Test func fullBricksMakeAVolumeReadOnly() throws {
        #expect(try summary { $0.fill(0..<3, to: 89) } == "healthy 1")
        #expect(try summary { $0.fill(0..<3, to: 90) } == "healthy 1 BRICK_FULL")
        #expect(try summary { $0.fill(0..<3, to: 99) } == "read-only 1 BRICK_FULL!")
        #expect(try summary { $0.fill(0..<1, to: 99) } == "degraded 1 BRICK_FULL!")
        for reserve in ["20", "20%", "20GB"] {
            let found = try summary(options: ["storage.reserve": reserve]) {
                $0.fill(0..<3, to: 80)
            }
            #expect(found == "read-only 1 BRICK_FULL!")
        }
    }

    @Test(arguments: [
        (UInt64(11), "healthy 1"), (10, "healthy 1 INODES_FULL"), (0, "read-only 1 INODES_FULL!"),
    ])
    func inodesRunOut(free: UInt64, expected: String) throws {
        let found = try summary { volume in
            for index in 0..<3 {
                volume.bricks[index].vitals?.space?.inodes = 100
                volume.bricks[index].vitals?.space?.freeInodes = free
            }
        }
        #expect(found == expected)
    }

    @Test func aRebalanceIsAdvisedOnlyUntilOneHasCoveredAllSets() throws {
        var volume = try SurveyedVolume.sample(sets: 2)
        volume.fill(0..<3, to: 60)
        #expect(volume.summary == "healthy 1 SETS_UNEVEN")
        volume.fill(0..<3, to: 95)
        #expect(volume.findings.map(\.command) == ["glustercli volume rebalance gv0 start"])
        volume.fill(0..<3, to: 60)
        var task = VolumeTask(id: "1", command: "start", startedMs: 0, for: volume.volume.topology)
        volume.volume.head.tasks = [RebalanceDaemon.kind: task]
        #expect(volume.summary == "healthy 1")
        volume.hasFailedRebalance = true
        #expect(volume.summary == "healthy 1 SETS_UNEVEN")
        volume.hasFailedRebalance = false
        task.indexEnd = 3
        volume.volume.head.tasks = [RebalanceDaemon.kind: task]
        #expect(volume.summary == "healthy 1 SETS_UNEVEN")
    }

    @Test func aRootThatNobodyCanEnterMakesTheVolumeUnavailable() throws {
        #expect(try summary { $0.bricks[0].vitals?.rootMode = 0o700 } == "healthy 1")
        #expect(
            try summary { $0.bricks[0].vitals?.rootMode = 0 } == "unavailable 0 ROOT_INACCESSIBLE!")
    }

    @Test func anUncheckedBrickIsNeverHealthy() throws {
        #expect(try summary { $0.bricks[0].state = .unknown("") } == "unknown 0")
        #expect(try summary { $0.bricks[0].state = .unreachable("") } == "degraded 0")
        #expect(try summary { $0.bricks[0].vitals?.heal = nil } == "unknown 0 BRICK_UNCHECKED")
    }

    @Test func pendingHealsCostOneFailure() throws {
        var volume = try SurveyedVolume.sample()
        volume.setBacklog([580, 570, 0])
        volume.bricks[0].vitals?.heal?.remainingSeconds = 200
        #expect(volume.summary == "degraded 0 HEALS_PENDING")
        #expect(volume.findings.first?.why == "580 entries are waiting to heal (about 4 min left)")
        volume.volume.options["cluster.self-heal-daemon"] = "off"
        #expect(
            volume.findings.first?.command
                == "glustercli volume set gv0 cluster.self-heal-daemon on")
    }

    @Test func aHealStallsOnlyIfItsSetHasBeenCompleteForLongEnough() throws {
        #expect(try summary { $0.setBacklog([5], idleSeconds: 899) } == "degraded 0 HEALS_PENDING")
        #expect(try summary { $0.setBacklog([5], idleSeconds: 900) } == "degraded 0 HEAL_STALLED!")
        let found = try summary { volume in
            volume.setBacklog([5], idleSeconds: 9_000)
            volume.bricks[2].vitals?.onlineSeconds = 5
        }
        #expect(found == "degraded 0 HEALS_PENDING")
    }

    @Test(arguments: [("/a b", "'/a b'"), ("/a\u{1B}[2J", "gfid:1"), ("", "gfid:1")])
    func aSplitBrainIsNotShownAsHealing(path: String, argument: String) throws {
        var volume = try SurveyedVolume.sample()
        volume.setBacklog([1, 1, 0])
        var conflict = HealHealth.Conflict(entry: HealEntry(path: path, gfid: "1"))
        let found = HealHealth.findings(of: volume, splitBrains: [conflict, conflict])
        #expect(found.map(\.code) == ["SPLIT_BRAIN"])
        #expect(found.first?.command.hasSuffix("latest-mtime \(argument)") == true)
        conflict.source = "h1:/b0"
        let command = HealHealth.findings(of: volume, splitBrains: [conflict]).first?.command
        #expect(command?.hasSuffix("source-brick h1:/b0 \(argument)") == true)
    }

    @Test func capacityCountsEachFileSystemOnce() throws {
        var volume = try SurveyedVolume.sample(sets: 2)
        #expect(VolumeCapacity(of: volume)?.size.capacity == 200 << 30)
        #expect(VolumeCapacity(of: volume)?.secondsLeft == nil)
        for index in 0..<6 {
            volume.bricks[index].vitals?.space?.fileSystem = 0
            volume.bricks[index].vitals?.space?.growthBytesPerDay = 9 << 30
        }
        let info = volume.info(codes: [], now: 5)
        #expect(info.size == SizeInfo(capacity: 100 << 30, used: 10 << 30, free: 90 << 30))
        #expect(info.fullAt == 864_005)
        volume.bricks[0].vitals?.space = nil
        volume.bricks[0].vitals?.fileSystem = 0
        #expect(volume.info(codes: [], now: 5).size == info.size)
        for index in 0..<3 { volume.bricks[index].vitals = nil }
        #expect(volume.info(codes: [], now: 0).size == nil)
    }
}
