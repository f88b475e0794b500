import Testing

@testable import BrickService

@Suite struct SavedModesTests {
    private func verdict(
        _ mode: UInt32, group: UInt32 = 5, times: (UInt64, UInt64) = (10, 1), acl: UInt32 = 0,
        age: Int = 0, options: [String: String] = [:]
    ) -> SavedModes.Verdict {
        let now = ModeRecord(
            mode: mode, group: group, changed: times.0, modified: times.1, acl: acl,
            takenSeconds: age)
        return SavedModes { options[$0] }.verdict(
            on: now, saved: ModeRecord(mode: 0o2777, group: 5, changed: 10, isAtRisk: true),
            SavedModes.Inheritance(groups: [3, 9], masks: [0o777, 0o750]))
    }

    @Test func whatMkdirWouldSetIsDamage() {
        #expect(verdict(0o777) == .damaged)
        #expect(verdict(0o2750, age: 1_000_000) == .damaged)
        #expect(verdict(0o2777, group: 9) == .damaged)
        #expect(verdict(0o750, group: 9, times: (20, 20)) == .damaged)
        #expect(verdict(0o700, options: ["storage.create-directory-mask": "0700"]) == .damaged)
    }

    @Test func aChangeByAUserIsKept() {
        #expect(verdict(0o2777) == .intact)
        #expect(verdict(0o2700) == .intact)
        #expect(verdict(0o777, group: 7) == .intact)
        #expect(verdict(0o2777, group: 3) == .intact)
        #expect(verdict(0o2750, acl: 1) == .intact)
        #expect(verdict(0o777, times: (20, 1)) == .doubtful)
    }

    @Test func aResetIsDamageUnlessTheCtimeHasChanged() {
        #expect(verdict(0, group: 0, age: 1_000_000) == .damaged)
        #expect(verdict(0, group: 0, times: (20, 20), age: 600) == .doubtful)
        #expect(verdict(0, group: 0, times: (20, 1)) == .doubtful)
    }

    @Test func aResetToTheForcedModeNeedsAnUnchangedCtime() {
        let forced = ["storage.force-directory-mode": "0770"]
        #expect(verdict(0o770, group: 0, options: forced) == .damaged)
        #expect(verdict(0o770, group: 0, times: (20, 20), options: forced) == .intact)
        #expect(verdict(0o770, group: 0) == .intact)
    }

    @Test func walksForLastingDamageSlowDownToOneAnHour() {
        var scan = DirectoryScan()
        let start = ContinuousClock.now
        let minutes = (0..<600).filter { scan.claimWalk(at: start + .seconds($0 * 60)) }
        #expect(minutes.starts(with: [0, 1]))
        #expect(minutes.count { $0 >= 300 } == 5)
    }

    @Test func aResetKeepsALaterACL() {
        #expect(verdict(0, group: 0, acl: 1) == .doubtful)
    }

    @Test func anInterruptedRestoreIsFinished() {
        #expect(verdict(0) == .damaged)
        #expect(verdict(0, times: (20, 1)) == .intact)
        #expect(verdict(0, times: (20, 20)) == .intact)
    }

    @Test func anOldRecordAddsNoPermissionsWithoutProof() {
        #expect(verdict(0o777, times: (20, 20), age: 600) == .damaged)
        #expect(verdict(0o2750, times: (20, 20), age: 600) == .doubtful)
        #expect(verdict(0o2750, age: 600, options: ["features.ctime": "off"]) == .doubtful)
    }
}
