import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// The administrator's program that installs the new GlusterFS. Its path is fixed, so a request
/// cannot run any other program.
enum UpgradeProgram {
    private static let path = UpgradeCalls.path

    /// `$1` is the program, `$2` its status file, `$3` its log and `$4` the attempt. The script
    /// outlives gd2-brickd, which the new packages may restart. 75 is `EX_TEMPFAIL`.
    static let script = #"""
        [ -e "$1" ] || exit 0
        exec 9>>"$2"
        flock -n 9 || exit 75
        read -r attempt status <"$2"
        if [ "$attempt" != "$4" ]; then
            "$1" </dev/null >"$3" 2>&1 9>&-
            status=$?
            echo "$4 $status" >"$2"
        fi
        [ "$status" = 0 ] || { echo "exited with status $status: $(tail -n 1 "$3")"; exit 1; }
        """#
    /// Prints the reason why `$1` cannot be run.
    private static let checkScript = #"""
        if [ ! -e "$1" ]; then [ ! -L "$1" ] || echo "is a broken symbolic link; fix or remove it"
        elif [ ! -f "$1" ] || [ ! -x "$1" ]; then echo "is not an executable file; use chmod +x"
        elif head -n 1 "$1" | grep -q "^#!.*$(printf '\r')"; then
            echo "has CRLF line endings; convert them to LF"
        fi
        """#
    /// Shorter than the timeout of a node call.
    private static let startWait = Duration.seconds(5)
    /// Killing a package manager leaves packages half installed, so this deadline is long enough
    /// that only a hung upgrade reaches it.
    private static let deadline = Duration.seconds(24 * 3_600)

    static let handlers = [
        NodeHandler(UpgradeCalls.run) { attempt, node throws(GD2Error) in
            let log = node.directories.logs + "/upgrade-glusterfs.log"
            let status = node.directories.run + "/gd2-rollout"
            let arguments = ["-c", script, "sh", path, status, log, attempt]
            guard let run = try await runBriefly(arguments, on: node), run.status != 75 else {
                return .running
            }
            return run.status == 0
                ? .done : .failed("\(path) \(run.transcript.prefix(500)) (see \(log))")
        },
        NodeHandler(UpgradeCalls.problem) { _, node throws(GD2Error) in
            let output = try await node.output(of: "/bin/sh", ["-c", checkScript, "sh", path])
            return output.nonEmptyLines.first.map { "\(path) \($0)" } ?? ""
        },
        NodeHandler(UpgradeCalls.serving) { ids, node throws(GD2Error) in
            for id in ids {
                let volume = try await node.knownVolume(id)
                let online = await node.onlineBricks(of: volume)
                for brick in volume.bricks(of: node.peer)
                where volume.isUp(brick) && !online.contains(brick.index) {
                    throw GD2Error(
                        .unavailable,
                        "brick \(brick.path) is offline; see glustercli volume status "
                            + "\(volume.name)")
                }
            }
            // "glusterfs 10.3", and then its licence (glusterfsd/src/glusterfsd.c).
            let text = try await node.output(of: "/usr/sbin/glusterfsd", ["--version"])
            return String(text.allLines.first?.split(separator: " ").last ?? "unknown")
        },
    ]

    /// Returns nil if the program is still running.
    private static func runBriefly(_ arguments: [String], on node: any NodeTools)
        async throws(GD2Error) -> ClientRun?
    {
        try await withTaskGroup(of: Result<ClientRun?, GD2Error>.self) { group in
            group.addTask {
                do throws(GD2Error) {
                    return .success(
                        try await node.runOutside("/bin/sh", arguments, within: deadline))
                } catch { return .failure(error) }
            }
            group.addTask {
                try? await Task.sleep(for: startWait)
                return .success(nil)
            }
            defer { group.cancelAll() }
            return await group.next() ?? .success(nil)
        }.get()
    }
}
