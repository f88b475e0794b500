import EventLoops
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

/// A node has a session only while it uses one, or while it is a standby in a large cluster.
@Suite struct SessionTests {
    private typealias Group = ThrowingTaskGroup<Void, any Error>

    /// Returns the session of a node whose view is current. With `isCut`, the session cannot reach
    /// the store.
    private static func session(
        _ number: UInt64, _ cluster: SharedCluster, _ group: inout Group,
        keptFor: Duration = .milliseconds(50), isCut: Bool = false,
        clock: ServiceClock = .system
    ) async throws -> Session {
        var log = Logger(label: "test")
        log.logLevel = .critical
        let mirror = StoreMirror(
            store: cluster.store, prefixes: { [$0.prefix] },
            stateFile: "\(cluster.directory)/view-\(number)",
            log: log)
        group.addTask { try await mirror.run() }
        _ = try await mirror.first(timeout: .untilTheTestEnds) { $0.freshness == .current }
        let store = CutStore(cluster.store, Coordinator.peer(number))
        store.isCut = isCut
        let session = Session(
            store: store, mirror: mirror, log: log, clock: clock, keptFor: keptFor,
            timeout: .untilTheTestEnds)
        group.addTask { try await session.run() }
        return session
    }

    /// The store does not change during this test.
    @Test func idleSessionIsClosedAndANewOneStartsOnDemand() async throws {
        try await SharedCluster.with { cluster, group in
            let session = try await Self.session(1, cluster, &group)
            let first = try await session.keeping { try await session.require() }
            #expect(try await eventually { session.now == nil })
            #expect(session.takesOver)
            #expect(try await session.keeping { try await session.require() }.id != first.id)
        }
    }

    @Test func longRunningWorkKeepsItsSession() async throws {
        try await SharedCluster.with { cluster, group in
            let busy = try await Self.session(1, cluster, &group)
            let other = try await Self.session(2, cluster, &group, keptFor: .milliseconds(300))
            try await busy.keeping {
                let held = try await busy.require()
                _ = try await other.require()
                #expect(try await eventually { other.now == nil })
                #expect(busy.now?.id == held.id)
            }
            #expect(try await eventually { busy.now == nil })
        }
    }

    @Test func errorExplainsWhyNoSessionIsAvailable() async throws {
        try await SharedCluster.with { cluster, group in
            let clock = ManualClock()
            let session = try await Self.session(
                1, cluster, &group, keptFor: .untilTheTestEnds, isCut: true, clock: clock.service)
            let request = Task { try await session.require() }
            // Only a failure that is later than the request counts, so let the store fail twice.
            let retry = Duration.milliseconds(RESTControl.Limits.sessionRetryMs)
            for step in [retry, RESTControl.Limits.sessionWait] {
                try await clock.untilPending(RESTControl.Limits.sessionPoll)
                try await clock.untilPending(retry)
                clock.advance(by: step)
            }
            let error = await #expect(throws: GD2Error.self) { try await request.value }
            #expect(error?.code == .unavailable)
            #expect(error?.message.contains("this node is dead") == true)
        }
    }

    @Test func largeClusterKeepsStandbySessions() async throws {
        try await SharedCluster.with { cluster, group in
            for number in 4...10 as ClosedRange<UInt64> {
                let key = cluster.keys.peer(Coordinator.peer(number))
                _ = try await cluster.store.txn(if: [], then: [.put(key: key, value: [])])
            }
            var sessions: [Session] = []
            for number in 1...10 as ClosedRange<UInt64> {
                sessions.append(try await Self.session(number, cluster, &group))
            }
            #expect(
                try await eventually {
                    sessions.count { $0.now != nil } == RESTControl.Limits.sessionsStanding
                        && sessions.allSatisfy { $0.takesOver == ($0.now != nil) }
                })
        }
    }
}
