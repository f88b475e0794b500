import CSystemd

/// Controls units that gd2-brickd did not create. The calls block.
public enum SystemdUnits {
    /// Stops a unit with its remaining processes, and disables it.
    public static func retire(_ unit: String) throws(ProcessError) {
        let systemd = try SystemdBus()
        try systemd.call("StopUnit", unless: "NoSuchUnit") {
            $0.text(unit)
            $0.text("replace")
        }
        try systemd.call("DisableUnitFiles") {
            $0.open("a", "s")
            $0.text(unit)
            $0.close()
            var isForThisBootOnly: Int32 = 0
            sd_bus_message_append_basic(
                $0.message, SystemdMessage.letter("b"), &isForThisBootOnly)
        }
        try systemd.call("Reload") { _ in }
    }

    /// Resets the failed state of a unit.
    public static func forgetFailure(of unit: String) throws(ProcessError) {
        try SystemdBus().call("ResetFailedUnit", unless: "NoSuchUnit") { $0.text(unit) }
    }

    /// Returns as soon as systemd has queued the job.
    public static func start(_ unit: String) throws(ProcessError) {
        try SystemdBus().call("StartUnit") {
            $0.text(unit)
            $0.text("replace")
        }
    }
}
