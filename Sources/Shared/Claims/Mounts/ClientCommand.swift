/// The command line of a client.
enum ClientCommand {
    static let searchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

    /// Runtimes and systemd kill every process in the plugin's cgroups, so the script first joins
    /// the cgroups of the host's PID 1, in each hierarchy (cgroups(7)). Under systemd, it then
    /// moves into a scope of its own. The host's systemd-run creates the scope, and the second
    /// nsenter returns to the plugin's files. Without default dependencies, a shutdown does not
    /// stop the scope while containers still write: the client exits with its last mount.
    ///
    /// `$0` is the scope's name, and `$1` the plugin's PID.
    private static let script = #"""
        plugin=$1; shift
        own=$(cat /proc/$$/cgroup) newline='
        '
        while IFS=: read -r number names path; do
            case $newline$own$newline in *"$newline$number:$names:$path$newline"*) continue; esac
            top=/proc/1/root/sys/fs/cgroup
            if [ -n "$names" ]; then top=$top/${names#name=}
            elif [ -d $top/unified ]; then top=$top/unified; fi
            [ ! -e "$top$path/cgroup.procs" ] || echo $$ >"$top$path/cgroup.procs" || exit
        done </proc/1/cgroup
        [ -d /proc/1/root/run/systemd/system ] || exec "$@"
        exec nsenter --target 1 --mount --root -- systemd-run --quiet --scope --collect \
            --unit "$0" --description "GlusterFS client for containers" \
            --property DefaultDependencies=no -- nsenter --target "$plugin" --mount --root -- "$@"
        """#

    /// The client runs in the background, in its own session, once the volume is mounted.
    static func arguments(_ client: MountClient, first: String) -> [String] {
        let source = client.source
        let servers = [first] + source.servers.filter { $0 != first }
        return [
            "glusterfs", "--process-name=fuse", "--log-level=WARNING",
            "--log-file=\(client.logFile)", "--pid-file=\(client.pidFile)",
            // GlusterFS's default, on which `Mounter.flush` relies.
            "--xlator-option=*-disperse-*.eager-lock-timeout=1",
            "--volfile-id=\(source.volume)",
        ] + servers.map { "--volfile-server=\($0)" } + source.arguments + [client.point]
    }

    /// Wraps `command`, so that it survives the end of the plugin's unit or container. The
    /// container must share the host's PID namespace.
    static func outliving(_ command: [String], _ client: MountClient, plugin: Int32) -> [String] {
        let scope = "gluster-mount-\(client.source.volume.prefix(100))-\(String.nonce())"
        return [
            "nsenter", "--target", "1", "--cgroup", "--", "sh", "-c", script, scope, "\(plugin)",
        ] + command
    }
}
