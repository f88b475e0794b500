import Glibc
import GlusterRPC
import Seeded
import Synchronization
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct VolfileProbeTests {
    private static func line(_ rest: String) -> String { "[2026-01-01 00:00:00.1 +0000] \(rest)\n" }

    private static let notice = line(
        "I [glusterfsd-mgmt.c:35:mgmt_cbk_spec] 0-mgmt: Volume file changed")
    private static let same = line(
        "I [glusterfsd-mgmt.c:2379:mgmt_getspec_cbk] 0-glusterfs: No change in volfile")
    private static let failed = line(
        "E [MSGID: 101176] [graph.c:765:glusterfs_graph_activate] 1-graph: init failed")

    /// Each fetch appends the next text to the log. The last text repeats.
    private func probe(volfiles: Int = 1, _ texts: String...) async throws -> VolfileProbe.Outcome?
    {
        var outcome: VolfileProbe.Outcome?
        try await TemporaryFolder.with { directory in
            let append = { @Sendable (text: String) in
                let file = open(
                    directory + "/log", O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o600)
                #expect(write(file, text, text.utf8.count) == text.utf8.count)
                close(file)
            }
            append(Self.same + Self.failed)
            let left = Mutex(texts)
            let probe = VolfileProbe(
                logFile: directory + "/log", volfiles: volfiles, deadline: .now + .seconds(600)
            ) {
                append(left.withLock { $0.count > 1 ? $0.removeFirst() : $0[0] })
                return .fetched
            }
            outcome = await probe.run()
        }
        return outcome
    }

    @Test func theSecondFetchConfirmsAChange() async throws {
        #expect(try await probe(Self.notice, Self.notice + Self.same) == .accepted)
    }

    @Test func anUnconfirmedVolfileCountsAsRejected() async throws {
        #expect(try await probe(Self.notice) == .rejected(cause: nil, isFinal: false))
    }

    @Test func aSharedProcessMustConfirmEveryBrick() async throws {
        let one = Self.notice + Self.same
        #expect(try await probe(volfiles: 2, one) == .rejected(cause: nil, isFinal: false))
        #expect(try await probe(volfiles: 2, one + Self.same) == .accepted)
    }

    @Test func aQuietLogStillShowsErrors() async throws {
        #expect(try await probe("") == .accepted)
        #expect(
            try await probe(Self.failed) == .rejected(cause: "graph: init failed", isFinal: true))
    }

    @Test func aQuietProcessIsProbedTwice() async throws {
        let outcome = try await probe("", Self.failed)
        #expect(outcome == .rejected(cause: "graph: init failed", isFinal: true))
    }

    @Test func onlyTheFirstStartIsAwaited() {
        var process = SupervisedProcess()
        _ = process.next(on: .want(up: true, request: 0), now: .zero)
        #expect(process.isInTransition)
        _ = process.next(on: .spawnFailed("no such file"), now: .zero)
        _ = process.next(on: .tick, now: .seconds(600))
        #expect(!process.isInTransition)
    }

    @Test func aDamagedLineDoesNotHideLaterOnes() {
        var random = SplitMix(seed: 1)
        let log = Array((Self.notice + Self.failed + Self.same).utf8)
        for _ in 0..<rounds(200, long: 20_000) {
            let text = String(decoding: random.bend(log), as: UTF8.self)
            var expected = FetchLog(text)
            (expected.notices, expected.confirmations) = (
                expected.notices + 1, expected.confirmations + 1
            )
            #expect(FetchLog(text + "\n" + Self.notice + Self.same) == expected)
        }
    }

    @Test func aFileNameIsNotParsedAsAMessage() {
        for quoted in [Self.notice, Self.same, Self.failed] {
            let text = Self.line("E [posix.c:1:posix_open] 0-gv0-posix: open on /b/\(quoted)")
            #expect(FetchLog(text) == FetchLog(""))
        }
    }
}
