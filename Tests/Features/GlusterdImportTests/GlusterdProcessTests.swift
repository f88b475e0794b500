import FoundationEssentials
import Glibc
import HostSystem
import TemporaryFolder
import Testing

@Suite struct GlusterdProcessTests {
    @Test func identifiesAProcessByName() throws {
        try TemporaryFolder.with { path in
            let name = try String(contentsOfFile: "/proc/self/comm", encoding: .utf8)
                .split(separator: "\n")[0]
            let file = "\(path)/pid"
            #expect(!GlusterdProcess.isRunning(pidFile: file, name: "\(name)"))
            try Data("\(getpid())\n".utf8).write(to: URL(filePath: file))
            #expect(GlusterdProcess.isRunning(pidFile: file, name: "\(name)"))
            #expect(!GlusterdProcess.isRunning(pidFile: file))
            try Data("\n".utf8).write(to: URL(filePath: file))
            #expect(!GlusterdProcess.isRunning(pidFile: file, name: "\(name)"))
        }
    }
}
