import GD2Error
import Testing

@testable import StoreService

@Suite struct JoinLockTests {
    private func canJoin(_ lock: JoinLock) async -> Bool {
        (try? await lock.joining { true }) ?? false
    }

    private func canAdmit(_ lock: JoinLock) async -> Bool {
        (try? await lock.admitting { true }) ?? false
    }

    @Test func admissionsExcludeOnlyAJoin() async throws {
        let lock = JoinLock()
        let during = try await lock.admitting { [await canAdmit(lock), await canJoin(lock)] }
        #expect(during == [true, false])
        #expect(await canJoin(lock))
    }

    @Test func aJoinHoldsTheLockUntilTheRestart() async throws {
        let lock = JoinLock()
        let during = try await lock.joining { [await canAdmit(lock), await canJoin(lock)] }
        let after = [await canAdmit(lock), await canJoin(lock)]
        #expect(during == [false, false])
        #expect(after == [false, false])
        #expect(lock.hasJoined)
    }

    @Test func aFailedJoinReleasesTheLock() async {
        let lock = JoinLock()
        _ = try? await lock.joining { () throws -> Bool in throw GD2Error(.invalid, "failed") }
        #expect(await canAdmit(lock))
    }
}
