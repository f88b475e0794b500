import GlusterModel
import RESTAPI
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

@Suite struct HealAnalyzerTests {
    private static let id = "00000000-0000-4000-8000-00000000000a"
    private static let other = "00000000-0000-4000-8000-00000000000b"

    private static func infos(_ count: Int, _ offline: Set<Int> = []) -> [BrickHealInfo] {
        (0..<count).map { index in
            let status = offline.contains(index) ? "the brick is offline" : BrickHealInfo.connected
            return BrickHealInfo(hostID: "", name: "b\(index)", status: status, entries: 1)
        }
    }

    /// Analyzes /d/f from each brick's accusations, where nil means that the brick timed out.
    /// Bricks in `offline` are not running.
    private func judged(
        _ accused: [[HealKind: Set<Int>]?], hasArbiter: Bool = false, offline: Set<Int> = [],
        options: [String: String] = [:]
    ) throws -> HealEntry? {
        let layout = SubvolumeLayout.replicate(copies: accused.count, arbiter: hasArbiter)
        var volume = try HealVolumes(layout, bricks: accused.count, options: options).volume
        volume.topology.bricks[accused.count - 1].isArbiter = hasArbiter
        var notes: [Int: PendingHeals] = [:]
        for (index, accused) in accused.enumerated() {
            guard let accused else { continue }
            let file = HealNote(gfid: Self.id, path: "/d/f", accused: accused)
            notes[index] = PendingHeals(files: accused.isEmpty ? [] : [file], isPart: false)
        }
        let judge = HealAnalyzer(volume, Self.infos(accused.count, offline), notes)
        return notes.keys.sorted().lazy.compactMap { judge.entries(of: $0).first }.first
    }

    @Test func aFileWithoutAHealSourceIsInSplitBrain() throws {
        let data = try judged([[.data: [1]], [.data: [0]]])
        #expect(data?.isInSplitBrain == true && data?.reason?.contains("contents") == true)
        let mode = try judged([[.attributes: [1]], [.attributes: [0]]])
        #expect(mode?.isInSplitBrain == true && mode?.reason?.contains("mode") == true)
        // Changes of different kinds do not conflict, and directory entries are merged.
        #expect(try judged([[.data: [1]], [.attributes: [0]]])?.isInSplitBrain == nil)
        #expect(try judged([[.names: [1]], [.names: [0]]])?.isInSplitBrain == nil)
        // Accusations from an interrupted brick do not count.
        #expect(try judged([[.data: [0, 1]], [.data: [0]]])?.isInSplitBrain == nil)
        let three = try judged([[.data: [1, 2]], [.data: [0]], [:]])
        #expect(three?.isInSplitBrain == true)
        #expect(try judged([[.data: [1]], [.data: [0]], [:]])?.isInSplitBrain == nil)
    }

    /// An arbiter has no file data to heal from.
    @Test func anArbiterIsNotAHealSource() throws {
        let accused: [[HealKind: Set<Int>]] = [[.data: [1]], [.data: [0]], [:]]
        #expect(try judged(accused)?.isInSplitBrain == nil)
        #expect(try judged(accused, hasArbiter: true)?.isInSplitBrain == true)
    }

    @Test func theReasonNamesTheOfflineBrickOrDisabledDaemon() throws {
        #expect(try judged([[.data: [2]], [.data: [2]], [:]])?.reason == nil)
        let offline = try judged([[.data: [2]], [.data: [2]], [:]], offline: [2])
        #expect(offline?.reason == "a brick that stores this file or directory is offline (b2)")
        let unreachable = try judged([[.data: [2]], [.data: [2]], nil])
        #expect(unreachable != nil && unreachable?.reason == nil, "a slow disk is not offline")
        let newest = try judged([[:], [:], [.data: [0, 1]]], offline: [2])
        #expect(newest?.reason == "the newest copy is on an offline brick (b2)")
        let off = try judged(
            [[.data: [2]], [:], [:]], options: ["cluster.self-heal-daemon": "off"])
        #expect(off?.reason == "the self-heal daemon is off")
    }

    @Test func aNameConflictIsReportedForTheFileAndItsDirectory() throws {
        let volume = try HealVolumes(.replicate(copies: 2, arbiter: false), bricks: 2).volume
        let directory = HealNote(
            gfid: "0\(Self.id.dropFirst())", path: "/d", accused: [.names: [1]])
        let notes = [Self.id, Self.other].enumerated().map { index, id -> (Int, PendingHeals) in
            let file = HealNote(gfid: id, path: "/d/same", accused: [.data: [1 - index]])
            return (
                index,
                PendingHeals(
                    files: [directory, file].sorted { $0.gfid < $1.gfid }, isPart: false)
            )
        }
        let judge = HealAnalyzer(volume, Self.infos(2), Dictionary(uniqueKeysWithValues: notes))
        let entries = Dictionary(
            uniqueKeysWithValues: judge.entries(of: 0).map { ($0.path, $0) })
        #expect(entries["/d/same"]?.reason == "the replicas have conflicting files at this path")
        #expect(entries["/d"]?.reason == "the replicas have conflicting files at /d/same")
        #expect(entries.values.allSatisfy { $0.isInSplitBrain == true })
    }

    /// If a brick reports only part of its files, later files from other bricks are not analyzed
    /// until that brick has reported on them.
    @Test func partialReportsAreMerged() throws {
        let file = { (id: String, accused: Int) in
            HealNote(gfid: id, path: "", accused: [.data: [accused]])
        }
        let first = HealSurvey.merge(
            [:],
            [
                0: PendingHeals(files: [file("a", 1), file("c", 1)], isPart: false),
                1: PendingHeals(files: [file("a", 0)], isPart: true),
            ], isFirst: true, until: "a")
        #expect(first[0]?.files.map(\.gfid) == ["a"] && first[0]?.isPart == true)
        let all = HealSurvey.merge(
            first,
            [
                0: PendingHeals(files: [file("c", 1)], isPart: false),
                1: PendingHeals(files: [file("c", 0)], isPart: false),
            ], isFirst: false, until: nil)
        let volume = try HealVolumes(.replicate(copies: 2, arbiter: false), bricks: 2).volume
        #expect(
            HealAnalyzer(volume, Self.infos(2), all).splitBrains(of: 1).map(\.gfid) == ["a", "c"])
        #expect(HealAnalyzer(volume, Self.infos(2), first).splitBrains(of: 0).map(\.gfid) == ["a"])
    }

    /// GlusterFS writes three big-endian counters.
    @Test func countersAreRead() {
        let accused = PendingHeals.accused([
            "0": [0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 1, 0], "1": [UInt8](repeating: 0, count: 12),
            "12": [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0], "x": [1], "2": [1, 2],
        ])
        #expect(accused == [.data: [0], .names: [0], .attributes: [12]])
    }
}
