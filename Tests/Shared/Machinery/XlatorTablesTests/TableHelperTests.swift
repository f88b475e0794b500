import Foundation
import HelperProgram
import TestTiming
import Testing

@testable import XlatorTables

struct TableHelperTests {
    @Test func aHelperThatHangsIsKilledWithItsChildren() async throws {
        try await Scratch.with { scratch in
            let program = try scratch.script("sleep 1000 & echo $! >\(scratch.path)/pid; wait\n")
            // On a busy host the timeout can come before the script has a child: try a longer one.
            var time = Duration.milliseconds(100)
            while pid(in: scratch) == nil, time < .seconds(120) {
                await #expect(throws: HelperError.timedOut(time)) {
                    try await TableHelper(program: program, time: time).output(of: [])
                }
                time *= 2
            }
            #expect(try await isGone(try #require(pid(in: scratch))))
        }
    }

    @Test func aHelperThatWritesTooMuchIsKilled() async throws {
        try await Scratch.with { scratch in
            let program = try scratch.script("exec yes\n")
            await #expect(throws: HelperError.tooLong(bytes: Limits.tableBytes)) {
                try await TableHelper(program: program, time: .seconds(300)).output(of: [])
            }
        }
    }

    @Test func aHelperThatDiesIsAnError() async throws {
        try await Scratch.with { scratch in
            let program = try scratch.script("printf '{'; exit 7\n")
            await #expect(throws: TableHelperError.ended(.status(7))) {
                try await TableHelper(program: program).output(of: [])
            }
            await #expect(throws: HelperError.self) {
                try await TableHelper(program: scratch.path + "/none").output(of: [])
            }
        }
    }

    @Test func cancellationKillsTheHelper() async throws {
        try await Scratch.with { scratch in
            let program = try scratch.script("echo $$ >\(scratch.path)/pid; exec sleep 1000\n")
            let waiting = Task {
                try await TableHelper(program: program, time: .seconds(300)).output(of: [])
            }
            try await until { pid(in: scratch) != nil }
            waiting.cancel()
            await #expect(throws: CancellationError.self) { try await waiting.value }
            #expect(try await isGone(try #require(pid(in: scratch))))
        }
    }

    /// An xlator must not have access to the daemon's descriptors.
    @Test func aHelperInheritsNoDescriptor() async throws {
        try await Scratch.with { scratch in
            let program = try scratch.script("ls /proc/self/fd | tr '\\n' ' '; echo\n")
            let pipe = Pipe()
            let bytes = try await TableHelper(program: program).output(of: [])
            let count = String(decoding: bytes, as: UTF8.self).split(separator: " ").count
            // Descriptors 0 to 2, and the one that ls uses to read the directory.
            #expect(count <= 5)
            try pipe.fileHandleForWriting.close()
        }
    }

    private func pid(in scratch: Scratch) -> pid_t? {
        let text = try? String(contentsOfFile: scratch.path + "/pid", encoding: .utf8)
        return pid_t((text ?? "").trimmingCharacters(in: .whitespacesAndNewlines))
    }

    private func isGone(_ pid: pid_t) async throws -> Bool {
        try await eventually {
            let status = try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8)
            return status?.contains(") Z ") ?? true
        }
    }
}
