import FoundationEssentials
import Glibc
import RESTAPI
import Synchronization
import TestTiming

@testable import Claims

/// One host's mount table. The files of each volume are in a local directory named after its ID.
final class FakeMounts: MountHost {
    struct State {
        var entries: [MountTable.Entry] = []
        /// The directory behind each running client, by mount point.
        var running: [String: String] = [:]
        var started: [MountSource] = []
        var isReachable = true
        var stale: Set<String> = []
        /// Whether a new client waits until its task is cancelled.
        var hangs = false
    }

    let attributePrefix = "user.gd2."
    let state = Mutex(State())
    private let cluster: FakeCluster
    private let disk: String

    init(_ cluster: FakeCluster, disk: String) {
        self.cluster = cluster
        self.disk = disk
    }

    var current: State { state.withLock { $0 } }

    func killClients() { state.withLock { $0.running = [:] } }

    func start(_ client: MountClient) async throws {
        let stoppedClock = ManualClock()
        if current.hangs { try await stoppedClock.sleep(for: .seconds(1)) }
        try cluster.faults.pass()
        let name = client.source.volume
        guard current.isReachable, let volume = cluster.current.volume(everNamed: name),
            volume.state == .started
        else { throw ClaimError(.unavailable, "cannot mount volume \(name)") }
        let files = "\(disk)/\(volume.id)"
        try FileManager.default.createDirectory(atPath: files, withIntermediateDirectories: true)
        state.withLock {
            $0.started.append(client.source)
            $0.running[client.point] = files
            $0.entries.append(
                MountTable.Entry(
                    device: "0:\($0.started.count)", root: "/", point: client.point, flags: [],
                    type: "fuse.glusterfs", source: "h1:\(name)"))
        }
        try cluster.faults.pass()
    }

    func isRunning(_ client: MountClient) -> Bool { current.running[client.point] != nil }

    func table() throws -> MountTable {
        try cluster.faults.pass()
        return MountTable(entries: current.entries)
    }

    func open(_ point: String, label: String) throws -> Directory {
        let state = current
        guard state.isReachable, let entry = MountTable(entries: state.entries)[point],
            let base = state.entries.first(where: { $0.device == entry.device }),
            let files = state.running[base.point]
        else { throw ClaimError(.unavailable, "\(label) is not connected") }
        return try Directory(files + entry.root, label: label)
    }

    func bind(_ directory: Directory, at target: String, flags: Set<String>, scratch: String) throws
    {
        try cluster.faults.pass()
        let path = try FileManager.default.destinationOfSymbolicLink(atPath: directory.path)
        let point = String(scratch.dropLast(".bind".count))
        guard var entry = MountTable(entries: current.entries)[point],
            let files = current.running[point]
        else { throw ClaimError(.unavailable, "no client") }
        entry.root = path == files ? "/" : String(path.dropFirst(files.count))
        (entry.point, entry.flags) = (target, flags)
        state.withLock { $0.entries.append(entry) }
        try cluster.faults.pass()
    }

    func duplicate(_ point: String, at target: String) throws {
        try cluster.faults.pass()
        guard var entry = MountTable(entries: current.entries)[point] else { return }
        entry.point = target
        state.withLock { $0.entries.append(entry) }
    }

    func canBind(_ point: String, scratch: String) -> Bool { !current.stale.contains(point) }

    func unmount(_ point: String) throws {
        try cluster.faults.pass()
        state.withLock { state in
            state.entries.removeAll { $0.point == point }
            state.running[point] = nil
            state.stale.remove(point)
        }
    }
}
