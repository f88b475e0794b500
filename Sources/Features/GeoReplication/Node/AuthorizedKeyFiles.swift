import EventLoops
import Feature
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import HostSystem
import Synchronization

/// Lists and removes the keys of geo-replication and glusterfind in `authorized_keys`. It never
/// reports or removes another key.
enum AuthorizedKeyFiles {
    static let handlers = [
        NodeHandler(AuthorizedKey.list) { _, node throws(GD2Error) in try await list(node) },
        NodeHandler(AuthorizedKey.revoke) { id, node throws(GD2Error) in
            try await revoke(id, node)
            return true
        },
    ]

    private struct Cache {
        var changes = 0
        var keys: [AuthorizedKey] = []
        var until: Duration?
    }

    /// Each scan starts a unit, and `doctor` and metrics request the list regularly.
    private static let cache = Mutex(Cache())
    private static let cacheTime = Duration.seconds(900)
    private static let deadline = Duration.seconds(10)
    private static let suffix = "_secret.pem.pub"

    /// `visit USER COMMAND...` runs the command on the default file, and on the one that GlusterFS
    /// takes from sshd_config (extras/peer_add_secret_pub.in). It runs as the user, who controls
    /// the links in the home directory.
    private static let preamble = """
        custom=$(awk '/^AuthorizedKeysFile/ { f = $2 } END { print f }' /etc/ssh/sshd_config)
        visit() {
            user=$1; shift; home=$(getent passwd "$user" | cut -d: -f6)
            for file in .ssh/authorized_keys $custom; do
                file=$(printf %s "$file" | sed "s|%u|$user|g; s|%h|$home|g")
                case $file in /*) ;; *) file=$home/$file ;; esac
                [ -f "$file" ] || continue
                if [ "$user" = root ]; then "$@" "$file"
                else /sbin/runuser -u "$user" -- "$@" "$file"; fi || return 1
            done
        }

        """
    private static let reading =
        preamble + """
            for name; do visit "$name" awk -v "user=$name" '{ print user, $0 }' || exit 1; done
            """
    private static let removing =
        preamble + #"visit "$1" sed -i --follow-symlinks "\\|$2|d""#
    /// `glusterfind create --force` would authorize an existing key again.
    private static let discarding = """
        for file in "$1"/*/*/*\(suffix); do
            ! grep -qsF -- "$2" "$file" || rm -f -- "${file%.pub}" "$file" || exit 1
        done
        """

    /// Call this before authorizing keys. glusterfind's lines have no marker, and a later session
    /// with the same name overwrites the file that identifies the key.
    static func remember(
        user: String, glusterfind file: (name: String, text: String)? = nil, on node: any NodeTools
    ) async throws(GD2Error) {
        let root = records(node.directories)
        do {
            try await offEventLoops {
                try FileManager.default.createDirectory(
                    atPath: "\(root)/users/\(user)", withIntermediateDirectories: true)
                guard let file else { return }
                let path = "\(root)/\(file.name)"
                let lines = Set((text(path) + "\n" + file.text).nonEmptyLines)
                try DurableFile.replace(path, with: Array(lines.joined(separator: "\n").utf8))
            }
        } catch { throw GD2Error(.conflict, "cannot record the SSH key in \(root): \(error)") }
    }

    /// Call this after changing `authorized_keys`.
    static func invalidate() { cache.withLock { $0 = Cache(changes: $0.changes + 1) } }

    /// Each line of `output` starts with the user. `sessions` has glusterfind's sessions by key.
    static func parse(_ output: String, sessions: [String: String]) -> [AuthorizedKey] {
        let found = output.nonEmptyLines.compactMap { line -> AuthorizedKey? in
            guard let key = AuthorizedKey.key(in: String(line)) else { return nil }
            let isSite = line.contains(#/command="(?:[^"]*/gsyncd|tar \$\{SSH_ORIGINAL)/#)
            guard isSite || sessions[key] != nil else { return nil }
            return AuthorizedKey(
                user: String(line.prefix { $0 != " " }), key: key, session: sessions[key])
        }
        return Set(found).sorted { ($0.key, $0.user) < ($1.key, $1.user) }
    }

    private static func list(_ node: any NodeTools) async throws(GD2Error) -> [AuthorizedKey] {
        let (known, now) = (cache.withLock { $0 }, ServiceClock.system.now())
        if let until = known.until, now < until { return known.keys }
        let keys = try await scan(node)
        let fresh = Cache(changes: known.changes, keys: keys, until: now + cacheTime)
        cache.withLock { if $0.changes == known.changes { $0 = fresh } }
        return keys
    }

    private static func scan(_ node: any NodeTools) async throws(GD2Error) -> [AuthorizedKey] {
        let directories = node.directories
        let sessions = await offEventLoops { glusterfindSessions(directories) }
        var users = await offEventLoops { recordedUsers(directories) }
        for volume in await node.managedVolumes() {
            users.formUnion(GeoSessions(of: volume).users ?? [])
        }
        guard !users.isEmpty || !sessions.isEmpty else { return [] }
        let run = try await node.runChecked(
            "/bin/sh", ["-c", reading, "sh"] + users.union(["root"]).sorted(), within: deadline)
        return parse(run.output, sessions: sessions)
    }

    private static func revoke(_ id: String, _ node: any NodeTools) async throws(GD2Error) {
        defer { invalidate() }
        for found in try await scan(node) where found.id == id {
            if found.session != nil {
                let directory = node.directories.gluster + "/glusterfind"
                _ = try await node.runChecked(
                    "/bin/sh", ["-c", discarding, "sh", directory, found.key], within: deadline)
            }
            _ = try await node.runChecked(
                "/bin/sh", ["-c", removing, "sh", found.user, found.key], within: deadline)
        }
    }

    private static func records(_ directories: NodeDirectories) -> String {
        directories.state + "/ssh-keys"
    }

    /// Older versions and glusterd recorded no users, but created the log directory.
    private static func recordedUsers(_ directories: NodeDirectories) -> Set<String> {
        let logs = directories.logs + "/geo-replication-secondaries"
        let users = Set(directoryEntries(records(directories) + "/users") ?? [])
        return FileManager.default.fileExists(atPath: logs) ? users.union(["root"]) : users
    }

    private static func glusterfindSessions(_ directories: NodeDirectories) -> [String: String] {
        var sessions: [String: String] = [:]
        for directory in [records(directories), directories.gluster + "/glusterfind/.keys"] {
            for name in directoryEntries(directory) ?? [] where name.hasSuffix(suffix) {
                for line in text("\(directory)/\(name)").nonEmptyLines {
                    guard let key = AuthorizedKey.key(in: String(line)) else { continue }
                    sessions[key] = String(name.dropLast(suffix.count))
                }
            }
        }
        return sessions
    }

    private static func text(_ path: String) -> String {
        String(decoding: fileContents(path) ?? Data(), as: UTF8.self)
    }
}
