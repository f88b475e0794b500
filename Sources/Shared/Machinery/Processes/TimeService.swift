import CSystemd

/// The node's time synchronization service, such as chrony or systemd-timesyncd.
public enum TimeService {
    /// Nil if systemd cannot be queried. The value comes from the kernel, so it works with any time
    /// service (NTPSynchronized in org.freedesktop.timedate1(5)). Blocks.
    public static var isSynchronized: Bool? {
        var bus: OpaquePointer?
        guard sd_bus_open_system(&bus) >= 0, let bus else { return nil }
        defer { sd_bus_flush_close_unref(bus) }
        sd_bus_set_method_call_timeout(bus, 2_000_000)
        let name = "org.freedesktop.timedate1"
        var isSynchronized: Int32 = 0
        let code = sd_bus_get_property_trivial(
            bus, name, "/org/freedesktop/timedate1", name, "NTPSynchronized", nil,
            CChar(UInt8(ascii: "b")), &isSynchronized)
        return code < 0 ? nil : isSynchronized != 0
    }
}
