import CLinux
import Dispatch
import EventLoops
import Glibc
import Synchronization

enum DiskState: Hashable, Sendable {
    case working
    /// The first probe has not finished.
    case pending
    /// The directory is missing, or the probe failed for a reason other than the disk.
    case untested
    case failed(String)
    case hung

    /// `error` is the errno of a write, or 0.
    init(error: Int32, on mount: DiskMount?) {
        switch error {
        case 0, ENOSPC, EDQUOT: self = .working
        case EROFS:
            self = mount?.isProtected == true ? .untested : .failed("the file system is read-only")
        // See `blk_errors` in Linux block/blk-core.c. The last two mean a corrupt file system.
        case EIO, ENXIO, ENODEV, ETIMEDOUT, ENOLINK, EREMOTEIO, ENODATA, EUCLEAN, EBADMSG:
            self = .failed("a test write failed (\(String(cString: strerror(error))))")
        default: self = .untested
        }
    }

    var problem: String? {
        switch self {
        case .working, .pending, .untested: nil
        case .failed(let cause): cause
        case .hung: "writes to the disk hang"
        }
    }
}

/// A directory in which to test a disk. It includes the mount, so that a probe that hangs on an old
/// disk does not affect a new disk at the same path.
struct ProbeTarget: Hashable, Sendable {
    var directory: String
    var mount: DiskMount?
    /// True if the directory is a device, and therefore has a marker file.
    var isDevice = false

    /// Blocks for as long as the disk does.
    func write() -> DiskState {
        if isDevice, let problem = DirectoryFacts.markProblem(of: directory) {
            return .failed(problem)
        }
        return DiskState(error: gd2_test_write(directory) == 0 ? 0 : errno, on: mount)
    }
}

/// Tests disks with real writes. Each target has at most one probe at a time.
final class DiskProbes: Sendable {
    typealias Start = @Sendable (ProbeTarget, @escaping @Sendable (DiskState) -> Void) -> Void

    private struct Probe {
        var result = DiskState.pending
        var isRunning = false
        var started = Duration.zero
        /// The disk's completed writes, and when that count last changed.
        var writes: UInt64?
        var progressed = Duration.zero
    }

    /// Each queue gets its own thread, so hung disks cannot exhaust a thread pool.
    static let system = DiskProbes(
        clock: .system, completedWrites: { $0.mount?.completedWrites },
        start: { target, finish in
            DispatchQueue(label: "disk-probe").async { finish(target.write()) }
        })

    let clock: ServiceClock
    private let completedWrites: @Sendable (ProbeTarget) -> UInt64?
    private let start: Start
    private let probes = Mutex<[ProbeTarget: Probe]>([:])

    init(
        clock: ServiceClock, completedWrites: @escaping @Sendable (ProbeTarget) -> UInt64?,
        start: @escaping Start
    ) {
        self.clock = clock
        self.completedWrites = completedWrites
        self.start = start
    }

    /// Starts a probe if one is due, and waits for it briefly.
    func state(of target: ProbeTarget) async -> DiskState {
        if begin(target) {
            let (ends, end) = AsyncStream.makeStream(of: Void.self)
            start(target) { result in
                self.probes.withLock { all in
                    all[target]?.result = result
                    all[target]?.isRunning = false
                }
                end.finish()
            }
            let cancel = clock.after(DiskLimits.probeWait) { end.finish() }
            for await _ in ends {}
            cancel()
        }
        let now = clock.now()
        return probes.withLock { all -> DiskState in
            guard var probe = all[target] else { return .pending }
            guard probe.isRunning else { return probe.result }
            let writes = completedWrites(target)
            if writes != probe.writes { (probe.writes, probe.progressed) = (writes, now) }
            all[target] = probe
            let isHung =
                now - probe.progressed >= DiskLimits.stall
                || now - probe.started >= DiskLimits.probeDeadline
            return isHung ? .hung : probe.result
        }
    }

    /// Like ``state(of:)``, but waits longer for a running probe, and ignores its last result.
    func confirmedState(of target: ProbeTarget) async -> DiskState {
        _ = await state(of: target)
        for _ in 0..<DiskLimits.confirmWaits {
            let probe: Probe? = probes.withLock { $0[target] }
            if let probe, !probe.isRunning { return probe.result }
            try? await clock.sleep(DiskLimits.probeWait)
        }
        return .hung
    }

    private func begin(_ target: ProbeTarget) -> Bool {
        let now = clock.now()
        return probes.withLock { all -> Bool in
            var probe = all[target] ?? Probe()
            let isFresh = probe.result == .working && now - probe.started < DiskLimits.probeLifetime
            guard !probe.isRunning, !isFresh else { return false }
            (probe.isRunning, probe.started, probe.progressed) = (true, now, now)
            all = all.filter { $1.isRunning || now - $1.started < DiskLimits.probeDeadline }
            all[target] = probe
            return true
        }
    }
}
