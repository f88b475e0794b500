import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// gd2-brickd cannot access home directories, so shell scripts edit `authorized_keys`.
extension AcceptedKeys {
    static let handler = NodeHandler(GeoCalls.keys) { keys, node throws(GD2Error) in
        let mark = "gd2-copy-\(keys.volume)"
        // login.py reads this line.
        let denial = "#gd2-promoted \(keys.volume) "
        let gsyncd = Gsyncd(directories: node.directories)
        let command = "command=\"\(gsyncd.forcedCommand)\""
        // Sends all gsyncd keys through login.py, including those from older versions and from
        // `gsec_create`.
        let updating =
            "/ gd2-copy-/s|command=\"[^\"]*\"|\(command)|; "
            + "s|command=\"[^\" ]*/gsyncd\"|\(command)|"
        switch keys.change {
        case .add(let key):
            defer { AuthorizedKeyFiles.invalidate() }
            try await prepare(for: keys.user, on: node)
            try await AuthorizedKeyFiles.remember(user: keys.user, on: node)
            try await run(editing, [updating], as: keys.user, node)
            let line = "\(command),restrict \(key) \(mark)"
            try await run(adding, [line], as: keys.user, node)
        case .suspend:
            try await run(editing, ["s/^command=.* \(mark)$/#&/"], as: keys.user, node)
            let name = try await node.knownVolume(keys.volume).name
            // Sessions to other volumes share the remaining keys, so those keys must stay valid.
            try await node.output(of: "/usr/bin/env", gsyncd.installCommand)
            try await run(editing, [updating], as: keys.user, node)
            try await run(adding, ["\(denial)\(name)"], as: keys.user, node)
            _ = try await node.runOutside(
                "/usr/bin/pkill", ["-f", "gsyncd[.]py secondary .*::\(name) "])
        case .resume:
            try await run(editing, ["/^\(denial)/d; / \(mark)$/s/^#//"], as: keys.user, node)
        }
        return true
    }

    /// Sets up what gsyncd needs when another site logs in as `user`.
    static func prepare(for user: String, on node: any NodeTools) async throws(GD2Error) {
        try await Gsyncd.prepare(on: node)
        let arguments = [
            node.directories.logs + "/geo-replication-secondaries", user,
            node.directories.gluster + "/geo-replication",
        ]
        try await run(logs, arguments, as: "root", node)
    }

    /// Runs the script as the user, because the home directory may contain symlinks that the user
    /// controls.
    private static func run(
        _ script: String, _ arguments: [String], as user: String, _ node: any NodeTools
    ) async throws(GD2Error) {
        let start = #"umask 077; file=$(getent passwd "$0" | cut -d: -f6)/.ssh/authorized_keys; "#
        let switching = user == "root" ? [] : ["/sbin/runuser", "-u", user, "--"]
        let run = try await node.runOutside(
            "/usr/bin/env", switching + ["/bin/sh", "-c", start + script, user] + arguments)
        guard run.status == 0 else { throw GD2Error(.conflict, run.transcript) }
    }

    private static let adding = """
        mkdir -p "${file%/*}" && touch "$file" || exit 1
        grep -qF -- "$1" "$file" && exit 0
        [ -z "$(tail -c 1 "$file")" ] || echo >>"$file" || exit 1
        printf '%s\\n' "$1" >>"$file"
        """
    private static let editing = #"[ ! -e "$file" ] || sed -i --follow-symlinks "$1" "$file""#
    /// gsyncd writes logs there, and creates the empty template file if it is missing
    /// (argsupgrade.py).
    private static let logs = """
        mkdir -p "$1" || exit 1
        [ "$2" != root ] || exit 0
        command -v setfacl >/dev/null || { echo "setfacl is missing; install acl"; exit 1; }
        mkdir -p "$3" && touch "$3/gsyncd_template.conf" && setfacl -m "u:$2:x" "$3" || exit 1
        chmod +t "$1" && setfacl -m "u:$2:rwx" "$1"
        """
}
