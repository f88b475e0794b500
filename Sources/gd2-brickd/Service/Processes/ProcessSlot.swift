import Feature
import GlusterModel

/// A brick's TLS port, in addition to its plaintext port.
struct TLSPort {
    var port: Int
    /// Held until the brick listens.
    var reservation: (any ReservedPort)?
    /// Whether the port is advertised to clients.
    var isOpen = false
}

extension Volume {
    /// Whether a brick gets a second listener when networks require TLS. A list of IPv6 clients
    /// would crash it (GlusterFS common-utils.c, `gf_is_ip_in_net`).
    var canHaveTLSPort: Bool { !encryptsAll && !usesIPv6 }
}

/// The state of one process that this node should run, or ran until recently.
struct ProcessSlot {
    var machine = SupervisedProcess()
    var desired: DesiredProcess
    /// Whether a new process replaces this one after it exits. This applies to a brick that was
    /// replaced on this node, and to a daemon with an outdated topology.
    var isRetiring = false
    /// Identifies the process.
    let socket: String
    var port = 0
    var reservation: (any ReservedPort)?
    /// A second listener, for TLS clients.
    var tls: TLSPort?
    var process: (any AttachedProcess)?
    var startedAt = Duration.zero
    /// The process, if glusterd started it.
    var glusterdsPid: Int32?
    var isProbed = false
    /// The PID of a process that signed in before the launcher returned.
    var earlySignIn: Int32?
    var attempts = 0
    var exitedWhileStarting = false
    /// Whether the volume has been stopped since this process last ran, so it has had no clients.
    var startsWithVolume = false
    var device = ""
    /// When the brick was first seen to be removed from its volume.
    var removedAt: Duration?

    init(_ desired: DesiredProcess, socket: String) {
        self.desired = desired
        self.socket = socket
    }

    var shared: SharedProcess? { (process as? SharedBrick)?.process }

    /// The socket on which the process accepts calls.
    var callSocket: String { shared?.place.socket ?? socket }

    /// The name that clients look up in the port map. Empty for most daemons.
    var name: String { desired.served?.name ?? "" }

    /// The port for TLS clients, once it is ready. If the volume encrypts all traffic, this is the
    /// brick's only port.
    var portForTLS: Int? {
        if desired.served?.volume.encryptsAll == true { return port }
        return tls.flatMap { $0.isOpen ? $0.port : nil }
    }

    /// Whether TLS clients are waiting for the brick's first sign-in.
    var isTLSWaiting: Bool {
        if case .online = machine.phase, let tls { !tls.isOpen } else { false }
    }

    /// Whether a tick may change something.
    var needsTicks: Bool {
        machine.needsTicks || isTLSWaiting || isRetiring || removedAt != nil && machine.isWanted
    }

    var report: BrickReport {
        var isOnline = false
        if case .online = machine.phase { isOnline = true }
        var title: String?
        if case .daemon(let daemon, _) = desired.program { title = daemon.title }
        return BrickReport(
            index: desired.role.index, path: title == nil ? name : "", phase: machine.reported,
            pid: machine.pid ?? 0, port: isOnline ? port : 0, failures: machine.failures,
            message: machine.message, device: device, daemon: title)
    }
}
