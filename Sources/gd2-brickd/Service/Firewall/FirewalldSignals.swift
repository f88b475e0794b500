import CSystemd
import Glibc
import HostSystem

/// Subscribes to firewalld's D-Bus signals.
enum FirewalldSignals {
    private static let rules = [
        "type='signal',interface='org.fedoraproject.FirewallD1',member='Reloaded'",
        "type='signal',sender='org.freedesktop.DBus',member='NameOwnerChanged',"
            + "arg0='org.fedoraproject.FirewallD1'",
    ]

    private final class Listener: Sendable {
        let notify: @Sendable () -> Void

        init(_ notify: @escaping @Sendable () -> Void) { self.notify = notify }
    }

    /// Calls `notify` whenever firewalld starts, exits or reloads. Blocks until the bus disconnects
    /// or `stop` is set. Returns immediately if there is no bus.
    static func follow(until stop: StopFlag, _ notify: @escaping @Sendable () -> Void) {
        var opened: OpaquePointer?
        guard sd_bus_open_system(&opened) >= 0, let bus = opened else { return }
        defer { sd_bus_flush_close_unref(bus) }
        let listener = Listener(notify)
        withExtendedLifetime(listener) {
            let context = Unmanaged.passUnretained(listener).toOpaque()
            for rule in rules {
                let code = sd_bus_add_match(
                    bus, nil, rule,
                    { _, context, _ in
                        if let context {
                            Unmanaged<Listener>.fromOpaque(context).takeUnretainedValue().notify()
                        }
                        return 0
                    }, context)
                guard code >= 0 else { return }
            }
            while !stop.isSet {
                let done = sd_bus_process(bus, nil)
                guard done >= 0 else { return }
                if done > 0 { continue }
                var polled = [sd_bus_get_fd(bus), stop.waker.descriptor].map {
                    pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
                }
                poll(&polled, 2, stop.waker.timeoutMs)
            }
        }
    }
}
