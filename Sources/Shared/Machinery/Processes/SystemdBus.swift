import CSystemd
import Glibc

/// A connection to systemd's manager (org.freedesktop.systemd1(5)), for one thread.
struct SystemdBus: ~Copyable {
    static let manager = "org.freedesktop.systemd1"
    let bus: OpaquePointer

    init() throws(ProcessError) {
        var bus: OpaquePointer?
        let code = sd_bus_open_system(&bus)
        guard code >= 0, let bus else { throw .failed(call: "sd_bus_open_system", errno: -code) }
        self.bus = bus
    }

    deinit { sd_bus_flush_close_unref(bus) }

    /// Calls a method, and throws any error from systemd except the one named `harmless`.
    borrowing func call(
        _ method: String, unless harmless: String? = nil, _ write: (SystemdMessage) -> Void
    ) throws(ProcessError) {
        var call: OpaquePointer?
        var code = sd_bus_message_new_method_call(
            bus, &call, Self.manager, "/org/freedesktop/systemd1",
            "org.freedesktop.systemd1.Manager", method)
        guard code >= 0, let call else { throw .failed(call: "sd-bus", errno: -code) }
        defer { sd_bus_message_unref(call) }
        write(SystemdMessage(message: call))
        var error = sd_bus_error()
        var reply: OpaquePointer?
        defer { sd_bus_error_free(&error) }
        code = sd_bus_call(bus, call, 0, &error, &reply)
        guard code < 0 else {
            sd_bus_message_unref(reply)
            return
        }
        if let harmless, let name = error.name,
            String(cString: name) == "\(Self.manager).\(harmless)"
        {
            return
        }
        throw .systemd(error.message.map { String(cString: $0) } ?? errorText(-code))
    }
}

/// The arguments of a call.
struct SystemdMessage {
    let message: OpaquePointer

    func property(_ name: String, _ value: String) {
        open("r", "sv")
        text(name)
        open("v", "s")
        text(value)
        close()
        close()
    }

    func list(_ name: String, _ values: [String]) {
        open("r", "sv")
        text(name)
        open("v", "as")
        open("a", "s")
        values.forEach(text)
        for _ in 0..<3 { close() }
    }

    func text(_ value: String) {
        _ = value.withCString { sd_bus_message_append_basic(message, Self.letter("s"), $0) }
    }

    func open(_ type: String, _ contents: String) {
        sd_bus_message_open_container(message, Self.letter(type), contents)
    }

    func close() { sd_bus_message_close_container(message) }

    static func letter(_ text: String) -> CChar { CChar(text.utf8.first ?? 0) }
}
