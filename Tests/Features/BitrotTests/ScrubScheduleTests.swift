import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

@Suite struct ScrubScheduleTests {
    private static let day: Int64 = 86_400_000
    private static let daily = [BitrotOption.enabled: "on", BitrotOption.frequency: "daily"]

    /// Runs the schedule on every node at each of `times`, and returns the nodes that received a
    /// scrub request. No scrub has ever finished.
    private func scrubbed(_ options: [String: String], at times: [Int64]) async throws -> [UInt64] {
        let core = try BitrotVolumes(
            options: options, reports: Array(repeating: .success(ScrubReport()), count: 3))
        for time in times {
            for peer in core.peers {
                try await ScrubSchedule.reconcile(on: peer, core, nowMs: time)
            }
        }
        return core.scrubbed.withLock { $0.map(\.low) }
    }

    @Test func oneOwnerStartsOneOverdueNodeOfASet() async throws {
        #expect(try await scrubbed(Self.daily, at: [0, Self.day - 1]).isEmpty)
        #expect(try await scrubbed(Self.daily, at: [0, Self.day]) == [1])
        #expect(try await scrubbed([BitrotOption.enabled: "on"], at: [0, 13 * Self.day]).isEmpty)
        let paused = Self.daily.merging([BitrotOption.scrub: BitrotOption.paused]) { $1 }
        #expect(try await scrubbed(paused, at: [0, Self.day]).isEmpty)
    }

    @Test func nodesOfASetScrubInTurnAndARestartCausesNoDelay() async throws {
        let core = try BitrotVolumes(options: Self.daily)
        let (volume, peers) = (try await core.volume("gv0"), core.peers)
        var ledger = ScrubLedger()
        var reports = Dictionary(uniqueKeysWithValues: peers.map { ($0, ScrubReport()) })
        func due(_ nowMs: Int64) -> [PeerID] {
            ledger.note(reports, of: volume, nowMs: nowMs)
            return ledger.due(reports, of: volume, nowMs: nowMs)
        }
        #expect(due(0).isEmpty)
        reports[peers[0]]?.isRunning = true
        #expect(due(Self.day).isEmpty)
        reports[peers[0]] = ScrubReport(["last-scrub-time": "first"])
        #expect(due(Self.day + 1) == [peers[1]])
        reports[peers[1]] = nil
        #expect(due(Self.day + 2) == [peers[2]])
        reports = [peers[0]: ScrubReport()]
        #expect(due(2 * Self.day).isEmpty)
        #expect(due(2 * Self.day + 1) == [peers[0]])
    }
}
