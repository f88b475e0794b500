import Glibc
import Processes
import TestTiming
import Testing

@Suite struct ProcFileTests {
    /// Longer than the single page that the kernel returns per read.
    private static let longWord = String(repeating: "w", count: 9_000)

    @Test func findsAProcessWithAllItsArguments() async throws {
        let pid = try start(["/bin/sh", "-c", "sleep 600 & wait", Self.longWord, "--key", "value"])
        defer { end(pid) }
        var found: ProcessTable.Entry?
        try await until {
            found = ProcessTable.processes(named: ["sh"]).first { $0.pid == pid }
            return found != nil
        }
        #expect(found?.arguments.contains(Self.longWord) == true)
        #expect(found?.value(after: "--key") == "value")
        let bytes = ProcFile.contents(of: "/proc/\(pid)/cmdline") ?? []
        #expect(bytes.starts(with: "/bin/sh".utf8) && bytes.suffix(6).elementsEqual("value\0".utf8))
    }

    @Test func aMissingFileHasNoContents() {
        #expect(ProcFile.contents(of: "/proc/self/nothing-of-that-name") == nil)
    }

    private struct NotStarted: Error { var code: Int32 }

    private func start(_ argv: [String]) throws -> pid_t {
        var arguments = argv.map { strdup($0) } + [nil]
        defer { for argument in arguments { free(argument) } }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        // Use a new process group, so that the shell and its child can be killed together.
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP))
        var pid: pid_t = 0
        let code = posix_spawn(&pid, argv[0], nil, &attributes, &arguments, environ)
        guard code == 0 else { throw NotStarted(code: code) }
        return pid
    }

    private func end(_ pid: pid_t) {
        kill(-pid, SIGKILL)
        var status: Int32 = 0
        waitpid(pid, &status, 0)
    }
}
