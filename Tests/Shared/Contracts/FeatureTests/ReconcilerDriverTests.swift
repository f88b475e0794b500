import EventLoops
import GD2Error
import Logging
import RESTAPI
import Synchronization
import TestTiming
import Testing

@testable import Feature

@Suite struct ReconcilerDriverTests {
    /// Counts the runs of each subject, and makes some of them hang or fail.
    private final class World: Sendable {
        let clock = ManualClock()
        let runs = Mutex<[String: Int]>([:])
        let subjects = Mutex(["a", "b"])
        let hanging = Mutex<Set<String>>([])
        let failing = Mutex<Set<String>>([])
        let isPaused = Mutex(false)

        func count(_ subject: String) -> Int { runs.withLock { $0[subject] ?? 0 } }

        func task(_ name: String, _ schedule: ReconcilerSchedule) -> Reconciler<Int> {
            Reconciler(name, summary: "", schedule: schedule, deadline: .seconds(60)) { _ in
                self.subjects.withLock { $0 }.map { subject in
                    ReconcilerRun(subject) { try await self.run("\(name) \(subject)") }
                }
            }
        }

        private func run(_ key: String) async throws {
            runs.withLock { $0[key, default: 0] += 1 }
            try await until { !self.hanging.withLock { $0.contains(key) } }
            if failing.withLock({ $0.contains(key) }) { throw GD2Error(.unavailable, "no disk") }
        }
    }

    private typealias Driver = ReconcilerDriver<Int>
    private static let period = Duration.seconds(30)

    private static func with(
        _ schedule: ReconcilerSchedule = .every(period),
        _ body: (World, Driver) async throws -> Void
    ) async throws {
        let world = World()
        let log = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let driver = Driver(
            [world.task("mount", schedule), world.task("heal", schedule)], program: "test",
            log: log, clock: world.clock.service
        ) { world.isPaused.withLock { $0 } ? .paused(reason: "no store") : .ready(0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await driver.run() }
            defer {
                world.hanging.withLock { $0 = [] }
                group.cancelAll()
            }
            try await body(world, driver)
        }
    }

    private static func info(_ driver: Driver) throws -> TaskInfo {
        try #require(driver.list(TaskFilter(name: "mount")).first)
    }

    private static func runNow(_ driver: Driver) async throws -> TaskInfo {
        _ = driver.list(TaskFilter(name: "mount"), starts: true)
        try await until { try !info(driver).isRunning }
        return try info(driver)
    }

    @Test func aHungRunDelaysNeitherOtherSubjectsNorOtherTasks() async throws {
        try await Self.with { world, driver in
            world.hanging.withLock { $0 = ["mount a"] }
            for round in 1...4 {
                try await world.clock.untilPending(Self.period)
                world.clock.advance(by: Self.period)
                try await until { world.count("heal b") == round && world.count("mount a") > 0 }
                if round == 1 {
                    // Subject b must wait for one turn.
                    try await until {
                        if world.clock.pending.contains(ReconcilerState.turn) {
                            world.clock.advance(by: ReconcilerState.turn)
                        }
                        return world.count("mount b") == 1
                    }
                }
                try await until { world.count("mount b") == round }
                try await until { driver.list(TaskFilter(name: "heal")).first?.isRunning == false }
                try await until { driver.activeSubjects(of: "mount") == ["a"] }
            }
            #expect(world.count("mount a") == 1)
            let stuck = driver.list(TaskFilter(onlyStuck: true))
            #expect(stuck.map(\.name) == ["mount"])
            #expect(stuck.first?.message?.hasPrefix("a: running for 9") == true)
            world.hanging.withLock { $0 = [] }
            try await until { try Self.info(driver).state == .ok }
        }
    }

    @Test func aRequestRunsOnlyThatTaskAndShowsItsErrorUntilItSucceeds() async throws {
        try await Self.with { world, driver in
            #expect(try Self.info(driver).state == .waiting)
            world.failing.withLock { $0 = ["mount a"] }
            let failed = try await Self.runNow(driver)
            #expect(failed.state == .failed && failed.message == "a: no disk")
            #expect(world.count("mount b") == 1 && world.count("heal a") == 0)
            world.failing.withLock { $0 = [] }
            let next = try await Self.runNow(driver)
            #expect(next.state == .ok && next.message == nil && next.lastRun != nil)
        }
    }

    @Test func theErrorOfARemovedSubjectIsCleared() async throws {
        try await Self.with { world, driver in
            world.failing.withLock { $0 = ["mount a"] }
            let failed = try await Self.runNow(driver)
            world.subjects.withLock { $0 = [] }
            let next = try await Self.runNow(driver)
            #expect(failed.state == .failed && next.state == .ok)
        }
    }

    @Test func aPausedTaskDoesNotRunAndReportsTheReason() async throws {
        try await Self.with { world, driver in
            world.isPaused.withLock { $0 = true }
            let paused = try await Self.runNow(driver)
            #expect(paused.state == .paused && paused.message == "no store")
            #expect(world.count("mount a") == 0)
            world.isPaused.withLock { $0 = false }
            #expect(try await Self.runNow(driver).state == .ok)
        }
    }

    @Test func aTaskThatFollowsChangesRepeatsUntilNoWorkIsLeft() async throws {
        let pause = Duration.seconds(2)
        try await Self.with(.afterChanges(pause)) { world, driver in
            world.subjects.withLock { $0 = ["a"] }
            let isIdle = { driver.list(TaskFilter()).allSatisfy { !$0.isRunning } }
            driver.noteChange()
            for round in 1...3 {
                try await until { world.clock.pending == [pause, pause] && isIdle() }
                #expect(world.count("mount a") == round - 1)
                if round == 3 { world.subjects.withLock { $0 = [] } }
                world.clock.advance(by: pause)
            }
            let last = "1970-01-01T00:00:06Z"
            try await until { driver.list(TaskFilter()).allSatisfy { $0.lastRun == last } }
            #expect(world.clock.pending.isEmpty && world.count("mount a") == 2)
        }
    }
}
