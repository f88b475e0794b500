import CLinks
import EventLoops
import Glibc
import Networks

/// Sends SYNs, to which a kernel responds even if all its processes are stopped. GlusterFS's own
/// sockets prove too little: with no traffic or a zero window, they get no packet for many seconds.
struct Prober {
    private struct Pending {
        var descriptor: Int32
        var host: IPAddress
        var deadline: Duration
    }

    private let clock: ServiceClock
    private var pending: [Pending] = []

    init(clock: ServiceClock) { self.clock = clock }

    /// Blocks for one round. Returns the hosts that responded to these or earlier probes, and when.
    mutating func run(_ probes: [LinkMonitor.Probe]) -> [IPAddress: Duration] {
        var now = clock.now()
        for probe in probes {
            let descriptor = gd2_tcp_probe(probe.host.mapped, probe.port)
            guard descriptor >= 0 else { continue }
            pending.append(
                Pending(
                    descriptor: descriptor, host: probe.host, deadline: now + Limits.probeLifetime))
        }
        let end = now + Limits.round
        var responses: [IPAddress: Duration] = [:]
        while now < end {
            var polls = pending.map {
                pollfd(fd: $0.descriptor, events: Int16(POLLOUT), revents: 0)
            }
            let waitMs: Double = (end - now) / Duration.milliseconds(1)
            _ = poll(&polls, nfds_t(pending.count), Int32(waitMs) + 1)
            now = clock.now()
            var waiting: [Pending] = []
            for (probe, result) in zip(pending, polls) {
                if result.revents == 0, now < probe.deadline {
                    waiting.append(probe)
                    continue
                }
                if result.revents != 0, hasResponse(probe.descriptor) {
                    responses[probe.host] = now
                }
                close(probe.descriptor)
            }
            pending = waiting
        }
        return responses
    }

    private func hasResponse(_ descriptor: Int32) -> Bool {
        var code: Int32 = 0
        var size = socklen_t(MemoryLayout<Int32>.size)
        _ = getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &code, &size)
        return code == 0 || code == ECONNREFUSED || code == ECONNRESET
    }
}
