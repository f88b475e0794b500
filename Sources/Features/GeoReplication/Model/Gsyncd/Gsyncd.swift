package import Feature

/// Starts GlusterFS's gsyncd with the workarounds that it needs on newer Python and OpenSSH.
package struct Gsyncd {
    private let directories: NodeDirectories

    package init(directories: NodeDirectories) { self.directories = directories }

    /// Arguments that only load the configuration.
    package static let selfTest = ["config-check", "log-level", "--debug"]

    private var program: String { directories.programs + "/gsyncd" }
    /// Unlike gd2's state directory, this must be readable by the accounts that other sites use.
    private var scripts: String { directories.gluster + "/gd2-gsyncd" }

    /// For `authorized_keys`. Without `exec`, dash would stay between sshd and gsyncd.
    package var forcedCommand: String { "exec /usr/bin/python3 -I \(scripts)/login.py \(program)" }

    /// A command line that installs the workarounds and then runs gsyncd.
    package var command: [String] { installCommand + [program] }

    /// A command line that only installs the workarounds.
    package var installCommand: [String] {
        [
            "/bin/sh", "-c", Self.installation, scripts,
            String(decoding: PackageResources.sitecustomize_py, as: UTF8.self),
            String(decoding: PackageResources.login_py, as: UTF8.self),
        ]
    }

    /// The sites exchange names as text, so both must use UTF-8, whatever their locales are.
    private static let installation = """
        put() {
            printf %s "$2" | cmp -s - "$0/$1" && return
            new=$(mktemp -p "$0") && printf %s "$2" >"$new" && chmod 644 "$new" &&
                sync "$new" && mv "$new" "$0/$1"
        }
        mkdir -p -m 755 "$0" && put sitecustomize.py "$1" && put login.py "$2" || exit 1
        shift 2; export PYTHONPATH="$0" PYTHONUTF8=1; exec "$@"
        """
}
