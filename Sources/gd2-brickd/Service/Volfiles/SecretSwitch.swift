import EventLoops
import Feature
import Formats
import GD2Error
import GlusterModel
import Processes
import Synchronization

/// Applies each phase in the replacement of the volume secret to this node's processes. After a
/// restart of gd2-brickd, the phase is repeated.
final class SecretSwitch: Sendable {
    private struct Progress {
        var step: Int
        /// A time at which gd2-pmap was already serving this step's client credentials.
        var began: Duration
        /// Since when all mounts have had their new volfiles.
        var fetched: Duration?
        /// Each step needs its own, because a check probes a process only once per volume revision.
        var check: VolfileCheck
    }

    /// A mount leaves its old graph only at its next request (fuse-bridge.c, `fuse_graph_sync`),
    /// and exits if a brick rejects that graph first. The arguments are paths through /proc, for
    /// the mounts in other namespaces.
    private static let wakeScript = """
        { printf '%s\\n' "$@"; findmnt -ln -t fuse.glusterfs -o TARGET; } |
            xargs -d '\\n' -n 1 -P 16 timeout -s KILL 2 stat -f -- >/dev/null 2>&1
        exit 0
        """

    /// Prints a process that has a deleted file open for writing. A new graph cannot find that
    /// file, so its data is lost (fuse-bridge.c, `fuse_migrate_fd`).
    private static let deletedFileScript = """
        find /proc/[0-9]*/fd -perm -200 -lname '/* (deleted)' ! -lname '/memfd:*' 2>/dev/null |
            while IFS=/ read -r _ _ pid _ fd; do
                id=$(awk '$1 == "mnt_id:" { print $2 }' "/proc/$pid/fdinfo/$fd" 2>/dev/null)
                grep -qs "^$id .* - fuse.glusterfs " "/proc/$pid/mountinfo" || continue
                echo "$pid"
                break
            done
        exit 0
        """

    private let supervisor: Supervisor
    private let pmap: PmapCall
    private let progress = Mutex<Progress?>(nil)

    init(supervisor: Supervisor, pmap: PmapCall) {
        self.supervisor = supervisor
        self.pmap = pmap
    }

    var handler: NodeHandler {
        NodeHandler(DataPathCalls.applySecret) { stage, node throws(GD2Error) in
            try await self.apply(stage, node)
        }
    }

    private func apply(_ stage: DataPathCalls.Stage, _ node: any NodeTools) async throws(GD2Error)
        -> [String]
    {
        guard let clients = try await pmap.secretBlockers(at: stage.step) else {
            return ["gd2-pmap has not received the change"]
        }
        let now = await supervisor.hostTime
        let first = Progress(
            step: stage.step, began: now, check: VolfileCheck(supervisor: supervisor, pmap: pmap))
        let current = progress.withLock { known -> Progress in
            var next = known ?? first
            if next.step != stage.step { next = first }
            if stage.isLast, let known, known.step == stage.step - 1 { next.began = known.began }
            next.fetched = clients.isEmpty ? next.fetched ?? now : nil
            known = next
            return next
        }
        guard stage.switchesClients else {
            let servers = await current.check.outdatedServers()
            guard stage.isLast else {
                let writers = try await Self.deletedFileWriters(on: node)
                return clients + servers + writers
            }
            // A forced replacement may have skipped the previous phase on this node.
            let daemons = await supervisor.restartDaemons(startedBefore: current.began)
            return clients + servers + daemons
        }
        let paths = await offEventLoops { Self.mountPaths() }
        _ = try await node.runChecked(
            "/bin/sh", ["-c", Self.wakeScript, "sh"] + paths, within: Limits.mountWakeTime)
        let isConnected = now - (current.fetched ?? now) >= Limits.graphConnectTime
        guard isConnected else { return clients + ["mounts are reconnecting"] }
        // Last, because gfproxyd can deadlock if both graphs of a mount reconnect at once. Each
        // handshake blocks an event thread (server-handshake.c, `server_first_lookup`).
        return await supervisor.restartDaemons(startedBefore: current.began)
    }

    private static func deletedFileWriters(on node: any NodeTools) async throws(GD2Error)
        -> [String]
    {
        let run = try await node.runChecked(
            "/bin/sh", ["-c", deletedFileScript], within: Limits.mountWakeTime)
        return run.output.nonEmptyLines.map {
            "process \($0) would lose a deleted file that it has open (let it finish, or stop it)"
        }
    }

    private static func mountPaths() -> [String] {
        ProcessTable.processes(named: ["glusterfs"]).compactMap { process -> String? in
            guard let path = process.arguments.last, path.hasPrefix("/") else { return nil }
            return "/proc/\(process.pid)/root\(path)"
        }
    }
}

extension DataPathCalls.Stage {
    /// Each replacement takes four steps, and servers drop the old credentials in the third.
    fileprivate var isLast: Bool { step % 4 == 3 }
}

extension Supervisor {
    fileprivate var hostTime: Duration { host.now }

    /// Returns a clause for each such daemon. A task keeps running, because it would start over.
    fileprivate func restartDaemons(startedBefore time: Duration) -> [String] {
        var remaining: [String] = []
        for (role, slot) in slots.live where !slot.machine.isDown && slot.startedAt < time {
            guard case .daemon(let daemon, let volumes) = slot.desired.program else { continue }
            if daemon.isTask, let volume = volumes.first {
                remaining.append(
                    "the \(daemon.title) of volume \(volume.name) uses the old credentials "
                        + "(let it finish, or stop and start it)")
            } else {
                if !slot.isRetiring { restart(role) }
                remaining.append("daemons are restarting")
            }
        }
        return remaining
    }
}
