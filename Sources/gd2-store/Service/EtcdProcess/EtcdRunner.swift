import CLinux
import CoreFoundation
import Glibc
import HostSystem

/// Implements `gd2-etcd.service`: waits until gd2-store has written the role file, then execs etcd.
/// Restarting gd2-store does not affect it.
public enum EtcdRunner {
    private static let pollMs: Int64 = 100
    /// The polling interval after `slowAfter`.
    private static let slowPollMs: Int64 = 1_000
    /// The polling interval while inotify reports new files.
    private static let idlePollMs: Int32 = 5_000
    /// Waits that are shorter than this are not logged.
    private static let slowAfter = Duration.seconds(3)
    /// After each wake-up, Go's runtime checks its threads every 20 µs (runtime/proc.go, `sysmon`).
    /// That is a third of what an idle etcd costs.
    private static let timerSlackNs: UInt = 2_000_000
    /// With more cores, each wake-up also wakes a thread that looks for work (runtime/proc.go,
    /// `wakep`). That is a quarter of the rest, and a thousand nodes need a tenth of a core.
    private static let cores = "1"

    private static func lock(_ stateDirectory: String) -> ProcessLock {
        ProcessLock(path: stateDirectory + "/etcd.lock")
    }

    /// The PID of the etcd that uses this state directory, or nil if none is running.
    public static func runningPid(stateDirectory: String) -> Int32? { lock(stateDirectory).holder }

    /// The role that the running etcd was started with. Nil if etcd is not running, or was started
    /// by a version that did not record it.
    public static func runningRole(stateDirectory: String) -> RoleFile? {
        guard runningPid(stateDirectory: stateDirectory) != nil else { return nil }
        return try? RoleFile.load(from: lock(stateDirectory).path)
    }

    /// A value that changes with each start of etcd, or nil if etcd has never started.
    static func lastStart(stateDirectory: String) -> Int? {
        var file = stat()
        return stat(lock(stateDirectory).path, &file) == 0 ? file.st_mtim.tv_sec : nil
    }

    /// etcd inherits the lock's descriptor. The lock file records the role that etcd starts with,
    /// because the role file may change later.
    private static func takeLock(_ stateDirectory: String, _ role: RoleFile) throws {
        let descriptor = try lock(stateDirectory).takeOverExec()
        // Ignore a failed write. On a full disk, etcd reports a more useful error.
        let bytes = try role.bytes
        if ftruncate(descriptor, 0) == 0 { _ = write(descriptor, bytes, bytes.count) }
    }

    /// Never returns, but may throw.
    public static func run(
        roleFile path: String, stateDirectory: String, logsToJournal: Bool
    ) async throws {
        let began = ContinuousClock.now
        var lastLogged: String?
        var upgrade = EtcdUpgrade(stateDirectory: stateDirectory)
        let directory = DirectoryWatch(stateDirectory)
        while true {
            let isWatched = directory.watch()
            let waited = ContinuousClock.now - began
            let (role, damage) = read(path)
            var reason = damage ?? role?.absence ?? role?.loss
            if let role, reason == nil {
                switch gate(stateDirectory, waited) {
                case .open:
                    reason = await upgrade.refusal(role)
                    guard reason == nil else { break }
                    try takeLock(stateDirectory, role)
                    repairMemberURLs(role)
                    try become(role, logsToJournal: logsToJournal)
                case .closed(let why): reason = waited > slowAfter ? why : nil
                }
            }
            if let reason, reason != lastLogged {
                log(reason)
                lastLogged = reason
            }
            // A node that is not a member stays here.
            if role == nil, damage == nil, isWatched {
                directory.wait(atMostMs: idlePollMs)
                continue
            }
            let isSlow = waited > slowAfter && (role != nil || damage != nil)
            try await Task.sleep(for: .milliseconds(isSlow ? slowPollMs : pollMs))
        }
    }

    private static func log(_ message: String) {
        let line = Array("\(message)\n".utf8)
        _ = write(STDERR_FILENO, line, line.count)
    }

    /// The caller must hold the lock. A failure does not prevent etcd from starting.
    private static func repairMemberURLs(_ role: RoleFile) {
        guard let directory = role.dataDirectory else { return }
        do {
            for url in try MemberURLRepair.repair(dataDirectory: directory) {
                log(
                    "replaced invalid member URL \(url.debugDescription) in etcd's "
                        + "write-ahead log")
            }
        } catch { log("cannot check etcd's write-ahead log for invalid member URLs: \(error)") }
    }

    /// The role file, or why it cannot be read.
    static func read(_ path: String) -> (role: RoleFile?, damage: String?) {
        do { return (try RoleFile.load(from: path), nil) } catch {
            return (
                nil,
                "waiting for gd2-store to rewrite the corrupt file \(path) (\(error))"
            )
        }
    }

    public static func isDamaged(_ roleFile: String) -> Bool { read(roleFile).damage != nil }

    private static func gate(_ stateDirectory: String, _ waited: Duration) -> EtcdGate {
        let place = StateOwner.load(stateDirectory)
        return EtcdGate.now(
            place, isServed: StateOwner.serving(stateDirectory).holder != nil,
            isHere: place?.addresses.allSatisfy(StateOwner.isOwn) ?? false, waited: waited)
    }

    private static func become(_ role: RoleFile, logsToJournal: Bool) throws {
        let arguments = role.arguments.map {
            logsToJournal && $0 == EtcdArguments.logToStderr ? EtcdArguments.logToJournal : $0
        }
        let argv = [role.binary] + arguments
        var pointers: [UnsafeMutablePointer<CChar>?] = argv.map { strdup($0) }
        pointers.append(nil)
        // The runtime blocks no signals, but it does ignore SIGPIPE. etcd installs its own handler.
        signal(SIGPIPE, SIG_DFL)
        gd2_timer_slack(timerSlackNs)
        setenv("GOMAXPROCS", cores, 0)
        execv(role.binary, pointers)
        let code = errno
        for pointer in pointers { free(pointer) }
        throw EtcdProcessError.exec(role.binary, errno: code)
    }
}
