import Processes
import Testing

@Suite struct ProcessHandleTests {
    /// A process that starts later and exits first is noticed while other processes are watched.
    @Test func detectsEachExitWhileOtherProcessesRun() async throws {
        let long = try await start("sleep 600")
        try await withThrowingTaskGroup(of: String?.self) { group in
            group.addImmediateTask { await long.waitForExit() }
            for status in [0, 3, 7] {
                let short = try await start("sleep 0.05; exit \(status)")
                #expect(await short.waitForExit() == "process exited with status \(status)")
            }
            let killed = try await start("kill -9 $$")
            #expect(await killed.waitForExit() == "process was killed by signal 9")
            long.signal(15)
            #expect(try await group.next() == "process was killed by signal 15")
        }
    }

    private func start(_ script: String) async throws -> ProcessHandle {
        let spec = ProcessSpec(
            unit: "gd2-test", description: "a test's", executable: "/bin/sh",
            arguments: ["-c", script])
        return try #require(ProcessHandle(pid: try await DetachedLauncher().launch(spec)))
    }
}
