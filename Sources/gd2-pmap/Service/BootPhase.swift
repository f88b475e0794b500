import Glibc

/// The period just after this node boots (`Limits.bootWait`). Other nodes may be booting too, and a
/// failed mount is not retried, so clients are kept waiting instead of being rejected.
struct BootPhase: Sendable {
    private let end: ContinuousClock.Instant?

    /// `socket` is created by systemd early in the boot, and survives a restart of gd2-pmap.
    init(socket: String) {
        var status = stat()
        let age = stat(socket, &status) == 0 ? time(nil) - status.st_mtim.tv_sec : 0
        let isBoot = abs(age) < Limits.bootWait.components.seconds
        end = isBoot ? .now + Limits.bootWait : nil
    }

    /// The remaining time, or zero after the boot phase.
    var left: Duration { end.map { max(.zero, $0 - .now) } ?? .zero }
}
