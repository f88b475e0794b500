import Feature
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import StoreMirror
import Synchronization

/// Links from the paths of glusterd's PID files, which scripts and monitoring read, to the PID
/// files of the running processes. packaging/glusterd-unit recognises the links by their targets.
final class PIDLinks: Sendable {
    struct Link: Hashable, Sendable {
        /// Relative to the run directory.
        var path: String
        /// Nil for a brick that glusterd started, which has its own file at ``path``.
        var target: String?
    }

    /// Keyed by volume. The key is nil for node-wide daemons.
    typealias Table = [VolumeID?: Set<Link>]

    private let directory: String
    private let state = Mutex((links: Table(), isSwept: false))

    init(directory: String) { self.directory = directory }

    /// Returns the path that glusterd uses (GlusterFS 10.3, `GLUSTERD_GET_BRICK_PIDFILE` in
    /// glusterd.h, and glusterd-*-svc-helper.c), or nil if glusterd has no equivalent process.
    static func path(of process: DesiredProcess, host: String) -> String? {
        switch process.program {
        case .brick(let brick, let volume):
            guard volume.head.snapshot == nil else { return nil }
            let file = "\(host)-\(brick.path.dashed)".replacing("/", with: "-")
            return "vols/\(volume.name)/\(file).pid"
        case .daemon(let daemon, let volumes):
            guard let name = volumes.first?.name else { return nil }
            switch daemon.kind {
            case "shd": return "shd/\(name)/\(name)-shd.pid"
            case "snapd": return "vols/\(name)/\(name)-snapd.pid"
            case "quotad": return "quotad/quotad.pid"
            default: return nil
            }
        }
    }

    /// Replaces the links of the volumes in `wanted`. With `isAll`, other volumes lose their links.
    func update(_ wanted: Table, isAll: Bool) {
        state.withLock { state in
            let keys = Set(wanted.keys).union(isAll ? Array(state.links.keys) : [])
            var added: [Link] = []
            for key in keys {
                let (old, new) = (state.links[key] ?? [], wanted[key] ?? [])
                for link in old.subtracting(new) { remove(link.path) }
                added += new.subtracting(old)
                state.links[key] = new.isEmpty ? nil : new
            }
            for link in added { add(link) }
            guard isAll, !state.isSwept else { return }
            state.isSwept = true
            sweep(keeping: Set(wanted.values.joined().map(\.path)))
        }
    }

    private func add(_ link: Link) {
        guard let target = link.target, self.target(of: link.path) != target else { return }
        remove(link.path)
        var parent = directory
        for name in link.path.split(separator: "/").dropLast() {
            parent += "/\(name)"
            // Monitoring does not run as root, and the umask would exclude it.
            if logged("mkdir", parent, mkdir(parent, 0o755)) == 0 {
                logged("chmod", parent, chmod(parent, 0o755))
            }
        }
        let file = "\(directory)/\(link.path)"
        logged("symlink", file, symlink(target, file))
    }

    /// Keeps a file that glusterd or one of its bricks still uses.
    private func remove(_ path: String) {
        let file = "\(directory)/\(path)"
        if target(of: path) == nil {
            guard !GlusterdProcess.isRunning(pidFile: file, name: "glusterfsd"),
                !GlusterdProcess.isRunning()
            else { return }
        }
        logged("unlink", file, unlink(file))
    }

    /// Removes the links of processes that exited while gd2-brickd was down.
    private func sweep(keeping paths: Set<String>) {
        func entries(_ parent: String) -> [String] {
            (directoryEntries("\(directory)/\(parent)") ?? []).map { "\(parent)/\($0)" }
        }
        let parents = entries("vols") + entries("shd") + ["quotad"]
        for path in parents.flatMap(entries) where !paths.contains(path) {
            if target(of: path)?.hasPrefix(directory + "/gd2-") == true { remove(path) }
        }
    }

    private func target(of path: String) -> String? {
        try? FileManager.default.destinationOfSymbolicLink(atPath: "\(directory)/\(path)")
    }
}

extension Supervisor {
    /// Updates the links of `volumes`. Nil means all volumes.
    func linkPIDFiles(of volumes: Set<VolumeID>?) {
        guard let links = host.pidLinks, let name = cluster.peers[plan.peer]?.shownHost else {
            return
        }
        var wanted = PIDLinks.Table()
        var roles: [ProcessRole] = []
        if let volumes {
            let keys: [VolumeID?] = volumes.map { Optional($0) } + [nil]
            for key in keys {
                wanted[key] = []
                roles += slots.roles(of: key)
            }
        } else {
            roles = slots.live.map { $0.role }
        }
        for role in roles {
            guard let slot = slots[role], let pid = slot.machine.pid,
                let path = PIDLinks.path(of: slot.desired, host: name)
            else { continue }
            // The file may still have the PID of the previous process.
            if case .starting = slot.machine.phase { continue }
            let target: String? = pid == slot.glusterdsPid ? nil : slot.callSocket + ".pid"
            wanted[role.volume, default: []].insert(PIDLinks.Link(path: path, target: target))
        }
        links.update(wanted, isAll: volumes == nil)
    }
}
