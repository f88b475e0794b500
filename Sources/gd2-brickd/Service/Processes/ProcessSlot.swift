import Feature
import GlusterModel

/// A brick's port for TLS, beside that in the clear.
struct TLSPort {
    var port: Int
    /// Held until the brick listens.
    var reservation: (any ReservedPort)?
    /// Whether clients are told of it.
    var isOpen = false
}

extension Volume {
    /// Whether a brick gets a second listener when networks need TLS. Lists of IPv6 clients would
    /// crash it (GlusterFS common-utils.c, `gf_is_ip_in_net`).
    var canHaveTLSPort: Bool { !encryptsAll && !usesIPv6 }
}

/// One process of this node that is wanted, or was.
struct ProcessSlot {
    var machine = SupervisedProcess()
    var desired: DesiredProcess
    /// Whether another takes its place when it has ended: a brick that was replaced on this node,
    /// or a daemon, which keeps to the topology that it began with.
    var isRetiring = false
    /// What recognises the process among others.
    let socket: String
    var port = 0
    var reservation: (any ReservedPort)?
    /// A second listener, for clients that encrypt.
    var tls: TLSPort?
    var process: (any AttachedProcess)?
    var startedAt = Duration.zero
    /// The process, if glusterd started it.
    var glusterdsPid: Int32?
    var isProbed = false
    /// The process whose sign-in came before the launcher's answer.
    var earlySignIn: Int32?
    var attempts = 0
    var exitedWhileStarting = false
    var device = ""
    /// When it was seen that the volume no longer has it.
    var removedAt: Duration?

    init(_ desired: DesiredProcess, socket: String) {
        self.desired = desired
        self.socket = socket
    }

    var shared: SharedProcess? { (process as? SharedBrick)?.process }

    /// Where its process takes calls.
    var callSocket: String { shared?.place.socket ?? socket }

    /// What clients ask the port map for; empty for most daemons.
    var name: String { desired.served?.name ?? "" }

    /// The port for clients that encrypt, when they may come: the only one if the volume's options
    /// say so.
    var portForTLS: Int? {
        if desired.served?.volume.encryptsAll == true { return port }
        return tls.flatMap { $0.isOpen ? $0.port : nil }
    }

    /// Whether clients that encrypt wait for the brick's first sign-in.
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
