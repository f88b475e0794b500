import Feature
import Formats
import GD2Error

/// Starts GlusterFS's gsyncd with the workarounds that it needs on newer Python and OpenSSH.
struct Gsyncd {
    let folders: NodeFolders

    /// Arguments that only load the configuration.
    static let selfTest = ["config-check", "log-level", "--debug"]

    private var program: String { folders.programs + "/gsyncd" }
    /// Unlike gd2's state directory, this must be readable by the accounts that other sites use.
    private var scripts: String { folders.gluster + "/gd2-gsyncd" }

    /// For `authorized_keys`. Without `exec`, dash would stay between sshd and gsyncd.
    var forcedCommand: String { "exec /usr/bin/python3 -I \(scripts)/login.py \(program)" }

    /// A command line that installs the workarounds and then runs gsyncd.
    var command: [String] {
        [
            "/bin/sh", "-c", Self.installation, scripts,
            String(decoding: PackageResources.sitecustomize_py, as: UTF8.self),
            String(decoding: PackageResources.login_py, as: UTF8.self), program,
        ]
    }

    /// Installs the workarounds, and throws if gsyncd does not run even with them.
    static func prepare(on node: any NodeTools) async throws(GD2Error) {
        let run = try await node.runOutside(
            "/usr/bin/env", Gsyncd(folders: node.folders).command + selfTest)
        guard run.status != 0 else { return }
        throw GD2Error(
            .conflict,
            "cannot run gsyncd (\(run.transcript.nonEmptyLines.last ?? "no output")); check that "
                + "GlusterFS geo-replication is installed")
    }

    private static let installation = """
        put() {
            printf %s "$2" | cmp -s - "$0/$1" && return
            new=$(mktemp -p "$0") && printf %s "$2" >"$new" && chmod 644 "$new" &&
                sync "$new" && mv "$new" "$0/$1"
        }
        mkdir -p -m 755 "$0" && put sitecustomize.py "$1" && put login.py "$2" || exit 1
        shift 2; export PYTHONPATH="$0"; exec "$@"
        """
}
