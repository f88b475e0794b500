import FeatureAPI
import Formats
import FoundationEssentials
import HelperProgram

/// The secondary site of a geo-replication session, reached with the caller's own SSH login.
/// glusterd uses root's login for the same steps (GlusterFS geo-replication/src/gverify.sh and
/// extras/hook-scripts/S56glusterd-geo-rep-create-post.sh). The site may run gd2 or glusterd.
struct SecondarySite {
    let address: RemoteAddress
    let port: Int

    private static let timeout = Duration.seconds(120)
    private static let outputBytes = 4 << 20
    /// ssh's exit status for its own failures.
    private static let sshFailed = HelperExit.status(255)
    private static let preamble = "exec 2>&1; PATH=$PATH:/usr/sbin:/usr/local/sbin; "

    /// `$1` is the volume. Also lists the volumes whose keys a failover has suspended.
    private static let describing = """
        sed -n 's/^#command=.* gd2-copy-/Suspended /p' ~/.ssh/authorized_keys 2>/dev/null; \
        gluster volume info "$1" || gluster --remote-host=localhost volume info "$1"
        """
    /// `$1` is the key's line, `$2` the file name and `$3` the volume. An unprivileged account can
    /// only leave the file for GlusterFS's set_geo_rep_pem_keys.sh.
    private static let authorizing = """
        set -eC; umask 022; directory=$HOME; \
        [ "$(id -u)" != 0 ] || directory=$(gluster system:: getwd)/geo-replication; \
        mkdir -p "$directory"; rm -f "$directory/$2"; printf '%s\\n' "$1" >"$directory/$2"; \
        [ "$(id -u)" = 0 ] || exit 0; \
        gluster system:: copy file "/geo-replication/$2"; \
        gluster system:: execute add_secret_pub root "geo-replication/$2"; \
        gluster --mode=script volume set "$3" features.read-only on
        """
    /// The site may use another distribution, and may have gd2's workarounds for gsyncd.
    private static let forcedCommand = """
        g=$(ls /usr/lib/*/glusterfs/gsyncd /usr/libexec/glusterfs/gsyncd \
        /usr/local/libexec/glusterfs/gsyncd 2>/dev/null | head -n 1); \
        l=/var/lib/glusterd/gd2-gsyncd/login.py; \
        [ ! -r $l ] || exec /usr/bin/python3 -I $l $g; exec $g
        """

    /// Returns the secondary volume, or nil if the login fails.
    func volume() async throws -> RemoteVolume? {
        let outcome = try await ssh(Self.describing, [address.volume])
        return outcome.end == Self.sshFailed ? nil : try volume(in: Self.text(outcome))
    }

    /// Queries port 24007 with GlusterFS's own CLI, which needs no login. Returns nil if that CLI
    /// is not installed.
    func volumeWithoutLogin() async throws -> RemoteVolume? {
        guard FileManager.default.isExecutableFile(atPath: GlusterFront.original) else {
            return nil
        }
        let arguments = ["--remote-host=\(address.host)", "volume", "info", address.volume]
        return try volume(in: Self.text(await Self.run(GlusterFront.original, arguments)))
    }

    /// Authorizes the key of the volume `primary` on all nodes, and makes the secondary read-only.
    func authorize(_ key: String, of primary: String, for volume: RemoteVolume) async throws {
        let file = "\(primary)_\(address.volume)_common_secret.pem.pub"
        let line = try Self.line(for: key, volumeID: volume.id)
        let outcome = try await ssh(Self.authorizing, [line, file, address.volume])
        guard outcome.end != .status(0) else { return }
        throw Refusal(
            "cannot copy the SSH key to \(address.host) (\(Self.lastLine(Self.text(outcome)))); "
                + "the session was created anyway. To retry the copy, "
                + "run the same command with \"force\" at the end")
    }

    /// Starts with glusterd's phrase, which scripts match.
    var loginFailure: String {
        "Passwordless ssh login has not been setup with \(address.host) for user \(address.user)."
    }

    /// Checks the output of ``describing``.
    func volume(in text: String) throws(Refusal) -> RemoteVolume {
        let name = "\(address.host)::\(address.volume)"
        guard let found = RemoteVolume(text) else {
            throw Refusal("cannot query secondary volume \(name): \(Self.lastLine(text))")
        }
        guard found.isStarted else {
            throw Refusal("secondary volume \(name) is not started; start it first")
        }
        guard !text.nonEmptyLines.contains("Suspended \(found.id)") else {
            throw Refusal(
                "cannot replicate to \(name): that volume became the primary in a failover; "
                    + "run glustercli geo-replication failback on \(address.host) first")
        }
        return found
    }

    /// Returns the line for `authorized_keys`. A failover finds the key by the marker at the end.
    /// The key comes from gd2-rest, so only its type and data are copied into the line.
    static func line(for key: String, volumeID: String) throws(Refusal) -> String {
        let fields = key.split(whereSeparator: \.isWhitespace).prefix(2).joined(separator: " ")
        guard fields.wholeMatch(of: #/(?:ssh|ecdsa)-[a-z0-9\-]+ [A-Za-z0-9+/=]+/#) != nil else {
            throw Refusal(
                "the SSH public key for geo-replication is malformed; to view it, "
                    + "run glustercli geo-replication key PRIMARY-VOLUME")
        }
        return "command=\"\(forcedCommand)\",restrict \(fields) gd2-copy-\(volumeID)"
    }

    private func ssh(_ script: String, _ arguments: [String]) async throws -> HelperProgram.Outcome
    {
        let identity = ProcessInfo.processInfo.environment["GR_SSH_IDENTITY_KEY"]
        var options = identity.map { ["-i", $0] } ?? []
        options += [
            "-oBatchMode=yes", "-oStrictHostKeyChecking=accept-new", "-oConnectTimeout=10",
            "-oLogLevel=ERROR", "-p", "\(port)", "\(address.user)@\(address.host)",
        ]
        let command: [String] = ["sh", "-c", Self.preamble + script, "sh"] + arguments
        return try await Self.run("/usr/bin/ssh", options + command.map(\.shellWord))
    }

    private static func run(_ path: String, _ arguments: [String]) async throws
        -> HelperProgram.Outcome
    {
        let program = HelperProgram(
            path: path, environment: ProcessInfo.processInfo.environment, time: timeout,
            outputBytes: outputBytes)
        do { return try await program.run(arguments, errors: .inherited) } catch {
            throw Refusal("cannot run \(path): \(error)")
        }
    }

    private static func text(_ outcome: HelperProgram.Outcome) -> String {
        String(decoding: outcome.output, as: UTF8.self)
    }

    private static func lastLine(_ text: String) -> String {
        text.nonEmptyLines.last.map { String($0) } ?? "no output"
    }
}
