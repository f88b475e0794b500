import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import Processes

/// This node's glusterd, with its bricks and daemons.
struct LocalGlusterd: Sendable {
    var pidFile = "/run/glusterd.pid"
    var name = "glusterd"
    var hasSystemd = SystemdLauncher.isAvailable
    var processes: @Sendable (String) -> [ProcessTable.Entry] = {
        ProcessTable.processes(named: [$0])
    }

    private static let pollMs = 20
    /// Switches glusterd.service between glusterd and a stand-in for gd2.
    private static let unitScript = "/usr/lib/gd2/glusterd-unit"
    private static let standInLink = "/etc/systemd/system/glusterd.service.d/zz-gd2.conf"

    private var hasStandIn: Bool { access(Self.standInLink, F_OK) == 0 }

    private var pid: Int32? { GlusterdProcess.pid(in: pidFile, name: name) }

    func follow(
        _ order: GlusterdCommand, on node: any NodeTools
    ) async throws(GD2Error) -> GlusterdState {
        switch order {
        case .stay: try stay(node)
        case .keepBricks: for brick in bricks() { try await node.takeOver(brick) }
        case .hold: await hold()
        case .query: break
        case .end:
            try await end()
            _ = try await node.runOutside("/bin/sh", ["-c", Self.unmounting])
        case .restore: try await restore(node)
        case .archive:
            try GlusterdDirectory.ofThisHost().archive(linkingTo: node.directories.volumeFiles)
            NodeFiles(directories: node.directories).makeLinks()
        case .replace:
            logged("unlink", node.glusterdMark, unlink(node.glusterdMark))
            try await systemd { () throws(ProcessError) in
                try SystemdUnits.start("gd2-pmap.service")
                // systemd marks glusterd as failed because it was killed.
                try SystemdUnits.forgetFailure(of: "glusterd.service")
            }
        }
        return state
    }

    /// Installs the stand-in if gd2 manages this node. gd2-glusterd.service does so when gd2-pmap
    /// starts, but leaves the unit to a glusterd with volumes until gd2 has a volume too.
    func claimUnit(on node: any NodeTools) async {
        guard hasSystemd, !hasStandIn, pid == nil else { return }
        await attempt("run", Self.unitScript) {
            try await node.runChecked("/bin/sh", [Self.unitScript, "claim"], within: .seconds(60))
        }
    }

    var state: GlusterdState {
        guard let pid else { return .ended }
        return ProcessTable.isStopped(pid) ? .held : .running
    }

    private func stay(_ node: any NodeTools) throws(GD2Error) {
        do { try DurableFile.replace(node.glusterdMark, with: []) } catch {
            throw GD2Error(.unavailable, "\(error)")
        }
    }

    private func restore(_ node: any NodeTools) async throws(GD2Error) {
        try stay(node)
        // glusterd would start a second process on a brick that gd2 has started.
        let hasOwn = processes("glusterfsd").contains {
            $0.arguments.contains { $0.hasSuffix("uuid=\(node.peer)") }
        }
        guard pid == nil, !hasOwn, hasSystemd else { return }
        let run = try await node.runOutside("/bin/sh", ["-c", Self.restoring])
        guard run.status == 0 else {
            throw GD2Error(.unavailable, "cannot start glusterd: \(run.transcript)")
        }
    }

    /// LVM cannot remove a mounted snapshot.
    private static let unmounting = "umount -l \(snapshots)*/brick*"

    /// Resets the unit first, because it allows only six starts per hour.
    private static let restoring = """
        [ "$(systemctl is-active glusterd)" != activating ] || exit 0
        systemctl stop 'gd2-pmap*' || exit
        sh \(unitScript) release || exit
        systemctl reset-failed glusterd
        systemctl enable --now --no-block glusterd
        """

    private func hold() async {
        guard let pid else { return }
        send(pid, SIGSTOP)
        let clock = ContinuousClock()
        let end = clock.now + GlusterdCommand.heldFor
        while self.pid == pid, clock.now < end,
            (try? await clock.sleep(for: .milliseconds(Self.pollMs))) != nil
        {}
        if self.pid == pid { send(pid, SIGCONT) }
    }

    private func end() async throws(GD2Error) {
        // With SIGTERM, glusterd would resume, lose quorum and stop its bricks.
        if let pid { send(pid, SIGKILL) }
        for daemon in daemons() { send(daemon, SIGTERM) }
        // A repeated request finds the stand-in installed, and stopping that unit would stop gd2.
        if !hasStandIn {
            try await systemd { () throws(ProcessError) in
                try SystemdUnits.retire("glusterd.service")
            }
        }
        while pid != nil, (try? await Task.sleep(for: .milliseconds(Self.pollMs))) != nil {}
    }

    private func send(_ pid: Int32, _ signal: Int32) {
        logged("kill", "process \(pid)", kill(pid, signal))
    }

    private func systemd(
        _ body: @escaping @Sendable () throws(ProcessError) -> Void
    ) async throws(GD2Error) {
        guard hasSystemd else { return }
        let result = await blocking(within: .seconds(8)) {
            Result { () throws(ProcessError) in try body() }
        }
        guard let result else { throw GD2Error(.unavailable, "systemd did not respond within 8 s") }
        do { try result.get() } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    // MARK: glusterd's processes

    func bricks() -> [GlusterdBrick] {
        own("glusterfsd").compactMap { entry in
            guard let name = entry.value(after: "--brick-name"), !name.hasPrefix(Self.snapshots),
                let path = try? BrickPath(validating: name), let socket = entry.value(after: "-S")
            else { return nil }
            return GlusterdBrick(path: path, pid: entry.pid, socket: socket)
        }
    }

    /// Where glusterd mounts active snapshots.
    private static let snapshots = "/run/gluster/snaps/"

    /// glusterd's helper daemons, such as the self-heal daemon. gd2 starts its own.
    private func daemons() -> [Int32] {
        let ofSnapshots = own("glusterfsd").filter {
            $0.value(after: "--volfile-id")?.drop { $0 == "/" }.starts(with: /snap[sd]\//) == true
        }
        // gd2's own workers have no monitor, and their configuration path contains `/gd2-`.
        let copying = processes("python3").filter { entry in
            entry.arguments.contains { $0.hasSuffix("/gsyncd.py") }
                && !entry.arguments.contains { $0 == "secondary" || $0.contains("/gd2-") }
        }
        return (own("glusterfs") + ofSnapshots + copying).map(\.pid)
    }

    /// Excludes the processes of a glusterd in a container, whose PID files are not visible here or
    /// contain different PIDs.
    private func own(_ program: String) -> [ProcessTable.Entry] {
        processes(program).filter { entry in
            guard let file = entry.value(after: "-p"), let socket = entry.value(after: "-S"),
                !socket.contains("/gd2-")
            else { return false }
            return GlusterdProcess.pid(in: file, name: program) == entry.pid
        }
    }
}

extension NodeTools {
    /// This file keeps gd2-pmap's units from starting.
    var glusterdMark: String { directories.state + "/under-glusterd" }
}
