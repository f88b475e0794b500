import Feature
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import NodeTesting
import Processes
import Synchronization
import TemporaryFolder
import TestTiming
import Testing

@testable import FeatureModel
@testable import FeatureNode

/// Uses dummy processes that are named after GlusterFS programs.
@Suite struct LocalGlusterdTests {
    private final class Node: QuietNode {
        let taken = Mutex<[GlusterdBrick]>([])
        func takeOver(_ brick: GlusterdBrick) async throws(GD2Error) {
            taken.withLock { $0.append(brick) }
        }
    }

    /// Runs `body` while a process called `name` sleeps. Its PID is written to `path/name.pid`.
    private func withProcess(
        _ name: String, in path: String, _ body: (Int32) async throws -> Void
    ) async throws {
        try FileManager.default.copyItem(atPath: "/bin/sleep", toPath: "\(path)/\(name)")
        let spec = ProcessSpec(
            unit: name, description: name, executable: "\(path)/\(name)", arguments: ["600"])
        let pid = try await DetachedLauncher().launch(spec)
        defer {
            kill(pid, SIGKILL)
            waitpid(pid, nil, 0)
        }
        try Data("\(pid)\n".utf8).write(to: URL(filePath: "\(path)/\(name).pid"))
        try await body(pid)
    }

    private func glusterd(in path: String) -> LocalGlusterd {
        var glusterd = LocalGlusterd()
        glusterd.pidFile = "\(path)/glusterd.pid"
        glusterd.hasSystemd = false
        glusterd.processes = { _ in [] }
        return glusterd
    }

    @Test func suspendedGlusterdResumesUnlessItIsStopped() async throws {
        try await TemporaryFolder.with { path in
            try await withProcess("glusterd", in: path) { _ in
                let (glusterd, node) = (glusterd(in: path), Node())
                #expect(glusterd.state == .running)
                try await withThrowingTaskGroup(of: Void.self) { group in
                    group.addTask { _ = try? await glusterd.follow(.hold, on: node) }
                    try await until { glusterd.state == .held }
                    group.cancelAll()
                }
                #expect(glusterd.state == .running)
            }
        }
    }

    @Test func suspendedGlusterdCanBeStopped() async throws {
        try await TemporaryFolder.with { path in
            try await withProcess("glusterd", in: path) { pid in
                let (glusterd, node) = (glusterd(in: path), Node())
                kill(pid, SIGSTOP)
                let state = try await glusterd.follow(.end, on: node)
                #expect(state == .ended)
            }
        }
    }

    @Test func onlyBricksOfTheLocalGlusterdAreKept() async throws {
        try await TemporaryFolder.with { path in
            try await withProcess("glusterfsd", in: path) { pid in
                var glusterd = glusterd(in: path)
                func brick(_ name: String, _ pid: Int32, _ socket: String) -> ProcessTable.Entry {
                    ProcessTable.Entry(
                        pid: pid,
                        arguments: [
                            "glusterfsd", "-p", "\(path)/glusterfsd.pid", "-S", socket,
                            "--brick-name", name,
                        ])
                }
                let entries = [
                    brick("/b/own", pid, "/run/gluster/1.socket"),
                    brick("/b/container", pid + 1, "/run/gluster/1.socket"),
                    brick("/b/gd2", pid, "/run/gluster/gd2-1.socket"),
                    brick("/run/gluster/snaps/s/brick1", pid, "/run/gluster/2.socket"),
                ]
                glusterd.processes = { $0 == "glusterfsd" ? entries : [] }
                let node = Node()
                _ = try await glusterd.follow(.keepBricks, on: node)
                let kept = GlusterdBrick(
                    path: try BrickPath(validating: "/b/own"), pid: pid,
                    socket: "/run/gluster/1.socket")
                #expect(node.taken.withLock { $0 } == [kept])
            }
        }
    }
}
