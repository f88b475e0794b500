enum DiskLimits {
    static let probeEvery = Duration.seconds(15)
    /// Requests reuse a successful probe for this long.
    static let probeLifetime = Duration.seconds(10)
    /// How long a request waits for a probe before it uses the previous result.
    static let probeWait = Duration.milliseconds(500)
    /// How many of those waits a new disk gets to complete a write.
    static let confirmWaits = 20
    /// A disk hangs if it completes no write for this long: just under two periods.
    static let stall = Duration.seconds(28)
    /// The deadline of a probe while other writes complete, as on an array with one hung disk.
    static let probeDeadline = Duration.seconds(300)
    /// The number of bricks that are tried before their disk counts as failed.
    static let bricksProbed = 3
    /// While a disk hangs, LVM may hang for other disks too. Less than the health check's timeout.
    static let usageWaitIfHung = Duration.seconds(2)
    /// How often models, serial numbers and SMART results are read.
    static let hardwareEvery = Duration.seconds(1_800)
    static let toolDeadline = Duration.seconds(15)
    static let toolsAtOnce = 8
    static let fileBytesMax = 16 << 20
}
