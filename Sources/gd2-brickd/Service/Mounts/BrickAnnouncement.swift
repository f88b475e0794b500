import CoreFoundation
import Formats
import Glibc
import HostSystem
import Processes
import Volgen

/// The part of announcing an empty brick that needs a mount. It runs in its own process, mounts the
/// volume privately, and makes AFR record on the other bricks of the set that the empty brick needs
/// a full heal (GlusterFS glusterd-utils.c, glusterd_handle_replicate_brick_ops; afr-inode-write.c,
/// _afr_handle_empty_brick). The mount and the client never outlive the process.
public enum BrickAnnouncement {
    public struct Spec: Sendable {
        /// The ID of the client volfile.
        public var volfileID: String
        /// The client xlator of the empty brick, followed by the brick's host and path.
        public var client: String
        public var host: String
        public var brick: String
        /// The client xlators of the bricks that have the data.
        public var sources: [String]
        /// The mount point, which is created and then removed.
        public var directory: String
        public var logFile: String
        public var glusterfs: String
        /// The path of gd2-pmap's socket.
        public var socket: String
        /// The replicate xlator of the brick's set, if the set has a thin arbiter.
        public var arbitratedSet: String?

        public init(
            volfileID: String, client: String, host: String, brick: String, sources: [String],
            directory: String, logFile: String, glusterfs: String, socket: String
        ) {
            self.volfileID = volfileID
            self.client = client
            self.host = host
            self.brick = brick
            self.sources = sources
            self.directory = directory
            self.logFile = logFile
            self.glusterfs = glusterfs
            self.socket = socket
        }

        /// The volume name as it appears in xlator names.
        var volume: String { client.replacing(/-client-\d+$/, with: "") }

        /// The file that receives the result: ``done``, or an error message.
        var resultFile: String { directory + ".result" }

        /// The gd2-brickd arguments that run this request.
        var arguments: [String] {
            [
                "announce-brick", "--volfile-id=\(volfileID)", "--client=\(client)",
                "--host=\(host)", "--brick=\(brick)", "--folder=\(directory)",
                "--log-file=\(logFile)", "--glusterfs=\(glusterfs)", "--socket=\(socket)",
            ] + sources.map { "--source=\($0)" }
                + (arbitratedSet.map { ["--arbitrated-set=\($0)"] } ?? [])
        }
    }

    static let done = "done"
    /// GF_CLIENT_PID_ADD_REPLICA_MOUNT in glusterfs/common-utils.h. AFR rejects the request from
    /// any other client PID.
    private static let clientPID = -12
    /// GF_AFR_REPLACE_BRICK of glusterfs/glusterfs.h.
    private static let replaceBrick = "trusted.replace-brick"
    /// The port that the mount uses for the empty brick, which starts later. Otherwise, after a
    /// boot, gd2-pmap would hold the port query open and AFR would wait 10 s for the response
    /// (afr-common.c, `__afr_launch_notify_timer`).
    private static let closedPort = 1

    enum Failure: Error, CustomStringConvertible {
        case call(String, errno: Int32)
        case isRunning
        case oldTopology(found: String)
        case noSource
        case notBlamed

        var description: String {
            switch self {
            case .call(let name, let code): "\(name): \(String(cString: strerror(code)))"
            case .isRunning: "a previous attempt is still running"
            case .oldTopology(let found):
                "gd2-pmap returned an outdated volfile that still lists the old brick \(found)"
            case .notBlamed:
                "the thin arbiter is unreachable, or has marked the remaining replica as outdated"
            case .noSource: "no up-to-date replica is reachable"
            }
        }
    }

    /// Runs on the calling thread and writes the result file. Returns true on success.
    public static func run(_ spec: Spec) -> Bool {
        alarm(UInt32(Limits.announcementSeconds))
        var text = done
        do { try announce(spec) } catch { text = "\(error)" }
        let descriptor = logged(
            "open", spec.resultFile,
            open(spec.resultFile, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600))
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        let bytes = Array(text.utf8)
        let count = logged("write", spec.resultFile, write(descriptor, bytes, bytes.count))
        return count == bytes.count && text == done
    }

    private static func announce(_ spec: Spec) throws {
        let lock = open(spec.directory + ".lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard lock >= 0 else { throw Failure.call("open", errno: errno) }
        defer { close(lock) }
        guard flock(lock, LOCK_EX | LOCK_NB) == 0 else { throw Failure.isRunning }
        let mount = PrivateMount(
            volfileID: spec.volfileID, clientPID: clientPID, directory: spec.directory,
            logFile: spec.logFile, glusterfs: spec.glusterfs, socket: spec.socket,
            options: ["--xlator-option", "\(spec.client).remote-port=\(closedPort)"])
        let sharded: [String] = try mount.use {
            try checkTopology(spec)
            let sources = try waitForSources(spec)
            if let set = spec.arbitratedSet { try notifyThinArbiter(of: set, spec) }
            guard Xattrs(spec.directory).set(replaceBrick, to: Array(spec.client.utf8) + [0]) else {
                throw Failure.call("setxattr \(replaceBrick)", errno: errno)
            }
            return value("type", of: spec.volume + "-shard", spec).isEmpty ? [] : sources
        }
        for source in sharded { try protectShards(on: source, mount, spec) }
    }

    /// A client's first write creates `.shard` without looking it up (shard.c,
    /// `shard_mkdir_internal_dir`). That succeeds only on empty bricks. If they are a write quorum,
    /// they accuse the others (afr-dir-write.c, `afr_mark_entry_pending_changelog`), and the heal
    /// deletes every shard. An accusation in the other direction turns that heal into a merge.
    private static func protectShards(on source: String, _ mount: PrivateMount, _ spec: Spec) throws
    {
        guard let index = source.split(separator: "-").last.flatMap({ Int($0) }) else {
            throw Failure.noSource
        }
        var mount = mount
        (mount.volfileID, mount.options) = (VolfileID.clientOnly(of: index, in: spec.volume), [])
        // The counters of data (which requests a full heal), metadata and entries.
        let pending: [UInt8] = [0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1]
        try mount.use {
            let name = "trusted.afr." + spec.client
            guard Xattrs(spec.directory + "/.shard").set(name, to: pending) || errno == ENOENT
            else { throw Failure.call("setxattr .shard", errno: errno) }
        }
    }

    /// Without this, clients would trust the empty brick while the other replica is offline. AFR
    /// updates the arbiter only when a brick misses a change (afr-transaction.c,
    /// `afr_ta_post_op_do`), so this makes a no-op change.
    private static func notifyThinArbiter(of set: String, _ spec: Spec) throws(Failure) {
        for _ in 0..<Limits.sourcePolls {
            var status = stat()
            if stat(spec.directory, &status) == 0 {
                chown(spec.directory, status.st_uid, status.st_gid)
            }
            let lines = value("private", of: set, spec).nonEmptyLines
            let isBlamed = (0..<2).contains { child in
                lines.contains("ta_bad_child_index = \(child)")
                    && lines.contains("pending_key[\(child)] = trusted.afr.\(spec.client)")
            }
            if isBlamed { return }
            usleep(Limits.mountPollUs)
        }
        throw .notBlamed
    }

    /// Checks that the volfile has the empty brick, which is not running yet. In an older volfile,
    /// the same xlator points to the replaced brick.
    private static func checkTopology(_ spec: Spec) throws(Failure) {
        let found =
            "\(value("options/remote-host", of: spec.client, spec)):"
            + value("options/remote-subvolume", of: spec.client, spec)
        guard found == "\(spec.host):\(spec.brick)" else { throw .oldTopology(found: found) }
    }

    /// Returns the sources that connect in time. Throws if none does.
    private static func waitForSources(_ spec: Spec) throws(Failure) -> [String] {
        var connected: [String] = []
        for _ in 0..<Limits.sourcePolls {
            connected = spec.sources.filter { source in
                value("private", of: source, spec).contains("connected = 1")
            }
            if connected == spec.sources { return connected }
            usleep(Limits.mountPollUs)
        }
        guard !connected.isEmpty else { throw .noSource }
        return connected
    }

    /// Reads a value of `xlator` through the meta xlator. Returns "" if the value is missing.
    private static func value(_ name: String, of xlator: String, _ spec: Spec) -> String {
        let bytes = ProcFile.contents(of: "\(spec.directory)/.meta/graphs/active/\(xlator)/\(name)")
        return String(decoding: bytes ?? [], as: UTF8.self)
            .nonEmptyLines.joined(separator: "\n")
    }
}
