import Feature
import FeatureAPI
import Formats
import GlusterModel
import Volgen

/// GlusterFS's gsyncd, with one process per brick and session. It reads the brick's changelog and
/// replays the changes on the secondary volume. Only one brick in each set is active
/// (`ActiveWorkers`).
///
/// gd2 does not use gsyncd's monitor, which glusterd starts. The monitor only gets the volume's
/// layout from `gluster` and restarts workers (GlusterFS 10.3,
/// geo-replication/syncdaemon/monitor.py).
struct GeoWorkers: ManagedDaemon {
    let kind = GeoSessions.kind
    let title = "geo-replication"
    let logName = "gsyncd"
    let scope = DaemonScope.volume

    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon] {
        let running = GeoSessions(of: volume).all.filter { $0.state == .started }
        guard !running.isEmpty else { return [] }
        return volume.topology.subvolumes.enumerated().flatMap { set, bricks in
            bricks.filter { $0.peer == peer }.flatMap { brick in
                running.map { session in
                    let chosen = bricks.first { session.active?.contains($0.index) == true }
                    return GeoWorker(
                        session: session, brick: brick, set: set + 1,
                        isActive: chosen.map { $0 == brick })
                }
            }
        }
    }

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { false }
    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        Volfile(xlators: [])
    }
}

struct GeoWorker: ManagedDaemon {
    let session: GeoSession
    let brick: Brick
    /// The set's number, starting at 1.
    let set: Int
    /// If nil, the first online brick of the set is active.
    var isActive: Bool?

    var kind: String { session.workerKind(on: brick) }
    var title: String { "geo-replication of \(brick.path) to \(session.remote)" }
    let logName = "gsyncd"
    let scope = DaemonScope.volume
    let isAwaited = false
    let isGlusterFS = false
    var oneTimeTaskKind: String? { session.isOneTime ? GeoSessions.kind : nil }
    /// gsyncd reads its options only at startup. Checkpoints need no restart, because
    /// `WorkerReport` evaluates them.
    var variant: String {
        let options = session.options.filter { $0.key != "checkpoint" }.sorted { $0.key < $1.key }
        var text = options.map { "\($0.key)=\($0.value)" }.joined(separator: " ")
        if let isActive { text += " active=\(isActive)" }
        if let seconds = session.resyncSeconds { text += " resync=\(seconds)" }
        return text
    }

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { true }
    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        Volfile(xlators: [])
    }

    /// gsyncd mounts the volume, and `unshare` hides that mount from other processes.
    func program(for volume: Volume, on peer: PeerID, _ start: DaemonStart) -> DaemonProgram? {
        let files = SessionFiles(volume, start.directories)
        let host = session.hosts[(brick.index + start.attempt) % session.hosts.count]
        let gsyncd = [
            "worker", "\(volume.name)", session.remote, "--feedback-fd", "9",
            "--local-path", "\(brick.path)", "--local-node", "\(peer)",
            "--local-node-id", isActive == false ? "passive" : "\(start.glusterdID ?? peer)",
            "--secondary-id", session.volumeID,
            "--subvol-num", "\(set)", "--resource-remote", host,
            // The secondary only logs this value.
            "--resource-remote-id", session.volumeID, "-c", start.file,
        ]
        return DaemonProgram(
            "/bin/sh",
            [
                "-c", Self.script, start.file, settings(of: volume, files).text,
                files.status(of: session), files.changelogs, files.logs, files.mark,
                "/usr/bin/unshare", "--mount", "--propagation", "private",
            ] + Gsyncd(directories: start.directories).command + gsyncd)
    }

    /// The stamp file records when geo-replication was enabled. The marker xlator reads it
    /// (marker.c, stat_stampfile).
    private static let script = """
        umask 077; printf %s "$1" >"$0" && mkdir -p "$2" "$3" "$4" "${5%/*}" || exit 1
        [ -e "$5" ] || : >"$5"; shift 5; exec 9</dev/null; exec "$@"
        """

    private func settings(of volume: Volume, _ files: SessionFiles) -> GsyncdSettings {
        var settings = GsyncdSettings()
        settings["stime-xattr-prefix"] = "trusted.glusterfs.\(volume.id).\(session.volumeID)"
        settings["primary-distribution-count"] = "\(volume.topology.subvolumes.count)"
        settings["glusterd-workdir"] = files.directories.state
        settings["gluster-logdir"] = files.directories.logs
        settings["gluster-rundir"] = files.directories.run
        settings["gsyncd-miscdir"] = files.changelogs
        settings["ssh-options"] = files.sshOptions.joined(separator: " ")
        // Otherwise gsyncd works in a detached mount, where rsync 3.5 writes nothing but reports
        // success.
        settings["access-mount"] = "true"
        settings["secondary-access-mount"] = "true"
        // md-cache answers the lookup of a deleted name while the file has another (md-cache.c,
        // `mdc_lookup`). sitecustomize.py would then take the deletion for a migration.
        settings["gluster-params"] =
            "aux-gfid-mount acl xlator-option=*-md-cache.md-cache-timeout=0"
        // With these settings, the worker becomes active once it gets a lock under that mount, and
        // the lock is uncontended. Without them, it is active only if the set reports its node's ID
        // (primary.py, `should_crawl`).
        if isActive == true {
            settings["use-meta-volume"] = "true"
            settings["meta-volume-mnt"] = "/run"
        }
        for (name, value) in session.options { settings[name] = value }
        // sitecustomize.py reads the settings that start with `gd2-`.
        settings["gd2-first-start"] = session.firstStartSeconds.map { "\($0)" }
        settings["gd2-resync"] = session.resyncSeconds.map { "\($0)" }
        settings["rsync-options"] = rsyncOptions.joined(separator: " ")
        return settings
    }

    private var rsyncOptions: [String] {
        // By default, rsync compares times in whole seconds, and so skips an overwrite that comes
        // just after a copy (rsync(1), since 3.1.3).
        var options = ["--modify-window=-1"]
        // After a restore, a file can differ from its newer version in neither size nor time.
        if session.resyncSeconds != nil { options.append("--ignore-times") }
        if session.user != "root" { options += Self.userAttributesOnly }
        return options + [session.options["rsync-options"]].compactMap(\.self)
    }

    /// Options that limit rsync to `user.*` attributes. Only root may set `trusted.*` (xattr(7)),
    /// and every file has `trusted.glusterfs.mdata`, so rsync would fail and gsyncd would try each
    /// batch ten times. With rsync 3.5, the receiver applies the filter only if
    /// `--prune-empty-dirs` is given. The protect rule keeps that option from dropping directories
    /// (rsync(1)).
    private static let userAttributesOnly = [
        "--filter=+x_user.*", "--filter=-x_*", "--prune-empty-dirs", "--filter=P_*/",
    ]
}

/// The file that gsyncd takes with `-c` (gsyncdconfig.py).
struct GsyncdSettings {
    private var values: [String: String] = [:]

    subscript(name: String) -> String? {
        get { values[name] }
        set { values[name] = newValue }
    }

    var text: String {
        "[vars]\n"
            + values.sorted { $0.key < $1.key }.map { "\($0.key) = \($0.value)\n" }.joined()
    }
}
