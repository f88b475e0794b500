import CSystemd
import Glibc

/// firewalld is not running, or it rejected a call.
enum FirewalldError: Error, Hashable, CustomStringConvertible {
    case isAway
    case refused(String)

    var description: String {
        switch self {
        case .isAway: "firewalld is not running"
        case .refused(let why): why
        }
    }
}

/// firewalld's runtime configuration (firewalld.dbus(5)). No change is permanent, so `firewall-cmd
/// --reload` restores the administrator's configuration. The calls block, and an instance must stay
/// on one thread.
final class Firewalld {
    private static let name = "org.fedoraproject.FirewallD1"
    private static let zones = name + ".zone"
    private let bus: OpaquePointer

    init() throws(FirewalldError) {
        var bus: OpaquePointer?
        guard sd_bus_open_system(&bus) >= 0, let bus else { throw .isAway }
        self.bus = bus
    }

    deinit { sd_bus_flush_close_unref(bus) }

    /// The zone that packets from `interface` are in.
    func zone(of interface: String) throws(FirewalldError) -> String {
        let own = try call(Self.zones, "getZoneOfInterface", [interface], Self.text)
        return own.isEmpty ? try call(Self.name, "getDefaultZone", [], Self.text) : own
    }

    /// The sources of each active zone: addresses, subnets, MAC addresses or `ipset:NAME`.
    func sources() throws(FirewalldError) -> [String: [String]] {
        try call(Self.zones, "getActiveZones", []) { reply in
            Self.dictionary(reply) { Self.dictionary($0, Self.texts)["sources"] ?? [] }
        }
    }

    func entries(ofIPSet name: String) throws(FirewalldError) -> [String] {
        try call(Self.name + ".ipset", "getEntries", [name], Self.texts)
    }

    func isOpen(_ port: Int, in zone: String) throws(FirewalldError) -> Bool {
        try call(Self.zones, "queryPort", [zone, "\(port)", "tcp"]) { reply in
            var isOpen: Int32 = 0
            sd_bus_message_read_basic(reply, Self.letter("b"), &isOpen)
            return isOpen != 0
        }
    }

    /// Returns false if the port was already open.
    func open(_ port: Int, in zone: String) throws(FirewalldError) -> Bool {
        try change("addPort", port, zone, harmless: ["ALREADY_ENABLED"], timeout: 0)
    }

    /// Returns false if the port was not open, or if the zone has been deleted.
    func close(_ port: Int, in zone: String) throws(FirewalldError) -> Bool {
        try change(
            "removePort", port, zone, harmless: ["NOT_ENABLED", "INVALID_ZONE"], timeout: nil)
    }

    private func change(
        _ method: String, _ port: Int, _ zone: String, harmless: [String], timeout: Int32?
    ) throws(FirewalldError) -> Bool {
        do {
            _ = try call(
                Self.zones, method, [zone, "\(port)", "tcp"], number: timeout, Self.text)
            return true
        } catch .refused(let why) where harmless.contains(where: { why.contains($0) }) {
            return false
        }
    }

    private func call<Answer>(
        _ interface: String, _ method: String, _ texts: [String], number: Int32? = nil,
        _ read: (OpaquePointer) -> Answer
    ) throws(FirewalldError) -> Answer {
        var call: OpaquePointer?
        let path = "/org/fedoraproject/FirewallD1"
        guard
            sd_bus_message_new_method_call(bus, &call, Self.name, path, interface, method) >= 0,
            let call
        else { throw .isAway }
        defer { sd_bus_message_unref(call) }
        // Do not let D-Bus start firewalld on a node that does not run it.
        sd_bus_message_set_auto_start(call, 0)
        for text in texts {
            _ = text.withCString { sd_bus_message_append_basic(call, Self.letter("s"), $0) }
        }
        if var number { sd_bus_message_append_basic(call, Self.letter("i"), &number) }
        var error = sd_bus_error()
        defer { sd_bus_error_free(&error) }
        var reply: OpaquePointer?
        guard sd_bus_call(bus, call, 0, &error, &reply) >= 0, let reply else {
            let name = error.name.map { String(cString: $0) } ?? ""
            let isAway = ["ServiceUnknown", "NameHasNoOwner", "NoReply"].contains {
                name == "org.freedesktop.DBus.Error." + $0
            }
            throw isAway
                ? .isAway
                : .refused(
                    error.message.map { String(cString: $0) } ?? "no response from firewalld")
        }
        defer { sd_bus_message_unref(reply) }
        return read(reply)
    }

    private static func text(_ reply: OpaquePointer) -> String {
        var text: UnsafePointer<CChar>?
        sd_bus_message_read_basic(reply, letter("s"), &text)
        return text.map { String(cString: $0) } ?? ""
    }

    private static func texts(_ reply: OpaquePointer) -> [String] {
        guard sd_bus_message_enter_container(reply, letter("a"), "s") > 0 else { return [] }
        defer { sd_bus_message_exit_container(reply) }
        var all: [String] = []
        var text: UnsafePointer<CChar>?
        while sd_bus_message_read_basic(reply, letter("s"), &text) > 0, let next = text {
            all.append(String(cString: next))
        }
        return all
    }

    private static func dictionary<Value>(
        _ reply: OpaquePointer, _ value: (OpaquePointer) -> Value
    ) -> [String: Value] {
        guard sd_bus_message_enter_container(reply, letter("a"), nil) > 0 else { return [:] }
        defer { sd_bus_message_exit_container(reply) }
        var all: [String: Value] = [:]
        while sd_bus_message_enter_container(reply, letter("e"), nil) > 0 {
            let key = text(reply)
            all[key] = value(reply)
            sd_bus_message_exit_container(reply)
        }
        return all
    }

    private static func letter(_ text: String) -> CChar { CChar(text.utf8.first ?? 0) }
}
