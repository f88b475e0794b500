import FoundationEssentials
import Glibc
import Processes
import TemporaryFolder
import Testing

@Suite struct DetachedLauncherTests {
    @Test func aChildHasALargeDescriptorTableAndInheritsNoDescriptors() async throws {
        var limit = rlimit()
        getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        try #require(limit.rlim_cur > 1_023)
        // Not close-on-exec, as a library may leave one. The shell uses 10 and 11 itself.
        let ours = fcntl(0, F_DUPFD, 20)
        defer { close(ours) }
        try await TemporaryFolder.with { directory in
            let script = """
                for n in 3 4 5 6 7 8 9 \(ours); do [ ! -e /proc/$$/fd/$n ] || echo "open $n"; done
                readlink /proc/$$/fd/0 /proc/$$/fd/1023
                awk '/^FDSize/ { print $2 }' /proc/$$/status
                """
            let file = directory + "/said"
            let spec = ProcessSpec(
                unit: "gd2-test", description: "a test's", executable: "/bin/sh",
                arguments: ["-c", "{ \(script)\n} >\(file).new 2>&1; mv \(file).new \(file)"])
            let pid = try await DetachedLauncher().launch(spec)
            var status: Int32 = 0
            #expect(waitpid(pid, &status, 0) == pid)
            let output = try String(contentsOfFile: file, encoding: .utf8)
            #expect(output == "/dev/null\n/dev/null\n1024\n")
        }
    }
}
