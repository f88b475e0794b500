import CLinks
import EventLoops
import Glibc
import Logging
import NIOPosix
import Networks
import ServiceLifecycle
import Synchronization

/// Runs the probes and the survey on a thread each, so that a slow name server delays no probe.
/// The threads have nothing to save, and end with the process.
final class LinkWatcher: Service {
    private static let threads = NIOThreadPool(numberOfThreads: 2)

    private let log: Logger
    private let releasesLocks: Bool
    private let clock = ServiceClock.system
    private let inventory = Mutex(Inventory())
    private let unreachable = Mutex<Set<IPAddress>>([])

    init(releasesLocks: Bool, log: Logger) {
        self.releasesLocks = releasesLocks
        self.log = log
    }

    func run() async throws {
        Self.threads.start()
        Self.threads.submit { _ in self.surveyForever() }
        Self.threads.submit { _ in self.probeForever() }
        try await gracefulShutdown()
    }

    private func surveyForever() {
        var survey = Survey(log: log)
        var due = clock.now()
        while true {
            let hosts = unreachable.withLock { $0 }
            if !hosts.isEmpty || clock.now() >= due {
                survey.update(unreachable: hosts, now: clock.now())
                let found = survey.inventory
                inventory.withLock { $0 = found }
                due = clock.now() + Limits.surveyPeriod
            }
            _ = Glibc.sleep(1)
        }
    }

    private func probeForever() {
        var monitor = LinkMonitor()
        monitor.releasesLocks = releasesLocks
        var prober = Prober(clock: clock)
        while true {
            let current = inventory.withLock { $0 }
            let responses = prober.run(monitor.probes(for: current, now: clock.now()))
            for (host, time) in responses { monitor.probeSucceeded(host, at: time) }
            let now = clock.now()
            // Nothing is closed unless the sockets confirm that no packet has arrived.
            var established: Set<UInt32> = []
            if !monitor.unreachable(now: now).isEmpty, let sockets = TCPSocket.all() {
                established = Set(sockets.keys)
                for socket in sockets.values {
                    monitor.packetArrived(from: socket.remote, at: now - socket.idle)
                }
            }
            let hosts = monitor.unreachable(now: now)
            unreachable.withLock { $0 = hosts }
            for process in monitor.linksToClose(in: current, established: established, now: now) {
                for link in process.links { reset(link, of: process) }
            }
        }
    }

    private func reset(_ link: Link, of process: GlusterProcess) {
        let code = gd2_tcp_reset(process.pid, link.descriptor, link.inode) == 0 ? 0 : errno
        var metadata = process.metadata
        metadata["node"] = .string(link.host.description)
        if code == 0 {
            log.notice("closed a connection to a dead node", metadata: metadata)
        } else if ![ESRCH, EBADF, ESTALE].contains(code) {
            metadata["error"] = .string(String(cString: strerror(code)))
            log.warning("failed to close a connection to a dead node", metadata: metadata)
        }
    }
}
