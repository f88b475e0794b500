import Daemon
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import StoreAPI
import StoreMirror
import Transaction

/// Prepares a directory that replaces another brick. As with glusterd, the other bricks of the set
/// record that it is empty before its process starts (docs/internals/replicas.md). It is
/// safe to retry after an interruption at any point.
struct BrickAnnouncer: Sendable {
    let command: ProcessCommand
    let launcher: any ProcessLauncher
    let mirror: StoreMirror
    private var configuration: BrickConfiguration { command.configuration }

    /// Throws if the brick cannot be announced yet. `number` makes the unit name unique.
    func announce(
        _ brick: Brick, of volume: Volume, host: String, number: Int
    ) async throws(GD2Error) {
        let directory = BrickDirectory(path: brick.path)
        let isReplicated = if case .replicate = volume.topology.layout { true } else { false }
        try directory.makeNew(isReplicated: isReplicated)
        if volume.topology.bricks.count > 1 { try directory.markUnfilled() }
        // A disperse set detects an outdated brick automatically.
        if isReplicated {
            try await waitForOldBrick(of: volume.id)
            let spec = try self.spec(brick, volume, host)
            try await markPending(spec, volume, number)
        }
        FailPoint.pass("brickd-announced")
        try directory.settleReplacement()
    }

    /// While the old brick is running, a client connected to it could heal it and clear the pending
    /// markers on the other bricks. Stopping it is a step of the transaction. Until the transaction
    /// finishes, its journal is in every view that has the new brick.
    private func waitForOldBrick(of volume: VolumeID) async throws(GD2Error) {
        for _ in 0..<Limits.oldBrickPolls {
            guard Self.isReplacing(volume, mirror.view) else { return }
            do { try await Task.sleep(for: .milliseconds(Limits.tickMs)) } catch { break }
        }
        throw GD2Error(
            .unavailable,
            "timed out waiting for the old brick's process to stop; see glustercli job list")
    }

    static func isReplacing(_ volume: VolumeID, _ view: MirrorView) -> Bool {
        guard let prefix = view.identity?.keys.transactions else { return false }
        return view.values.below(prefix).contains { value in
            guard let record = try? RecordCoding.decode(TransactionRecord.self, from: value.value)
            else { return false }
            return [.replaceBrick, .resetBrick].contains(record.operation)
                && record.steps.contains { $0.arguments.volume == volume }
        }
    }

    private func spec(
        _ brick: Brick, _ volume: Volume, _ host: String
    ) throws(GD2Error) -> BrickAnnouncement.Spec {
        guard let set = volume.topology.subvolumes.first(where: { $0.contains(brick) }) else {
            throw GD2Error(
                .internal, "brick \(brick.path) is not in any subvolume of volume \(volume.name)")
        }
        let client = { (other: Brick) in "\(volume.head.volfileName)-client-\(other.index)" }
        var spec = BrickAnnouncement.Spec(
            volfileID: volume.name.description, client: client(brick), host: host,
            brick: brick.path.description,
            sources: set.filter { $0 != brick && !$0.isArbiter }.map(client),
            directory: command.socket(key: "announce \(brick.path)") + ".mount",
            logFile: "\(configuration.logDirectory)/\(volume.name)-replace-brick-mount.log",
            glusterfs: configuration.glusterfs, socket: configuration.localSocket)
        if volume.topology.thinArbiter != nil,
            let number = volume.topology.subvolumes.firstIndex(of: set)
        {
            spec.arbitratedSet = "\(volume.head.volfileName)-replicate-\(number)"
        }
        return spec
    }

    private func markPending(
        _ requestSpec: BrickAnnouncement.Spec, _ volume: Volume, _ number: Int
    ) async throws(GD2Error) {
        logged("unlink", requestSpec.resultFile, unlink(requestSpec.resultFile))
        let spec = ProcessSpec(
            unit: "gluster-announce-\(requestSpec.client)-\(number)",
            description: "Mark brick \(requestSpec.brick) of volume \(volume.name) for healing",
            executable: OwnProgram.path, arguments: requestSpec.arguments)
        do {
            let pid = try await launcher.launch(spec)
            if let handle = ProcessHandle(pid: pid) { await Self.wait(for: handle) }
        } catch ProcessError.noProcess {
            // The process has already exited.
        } catch { throw failure("\(error)", requestSpec) }
        let output = ProcFile.contents(of: requestSpec.resultFile)
        logged("unlink", requestSpec.resultFile, unlink(requestSpec.resultFile))
        rmdir(requestSpec.directory)
        let text = output.map { String(decoding: $0, as: UTF8.self) } ?? ""
        guard text == BrickAnnouncement.done else {
            throw failure(text.isEmpty ? "the helper process was killed" : text, requestSpec)
        }
    }

    private func failure(_ why: String, _ spec: BrickAnnouncement.Spec) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot mark the new brick for healing yet: \(why); see \(spec.logFile)")
    }

    /// Waits for the process to exit, and kills it on timeout, which also removes its mount.
    private static func wait(for handle: ProcessHandle) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { _ = await handle.waitForExit() }
            group.addTask {
                do { try await Task.sleep(for: Limits.announcement) } catch { return }
                handle.signal(SIGKILL)
                try? await Task.sleep(for: .seconds(1))
            }
            await group.next()
            group.cancelAll()
        }
    }
}
