enum Limits {
    static let requestBytes = 64 << 10
    static let recordBytes = 1 << 20
    /// Docker allows longer names, but they would not fit in a unit's name.
    static let nameBytes = 200
    /// How long a lookup waits for gd2 before it uses the saved record. Podman abandons a call
    /// after 5 s by default.
    static let lookupTime = Duration.seconds(2)
    static let listTime = Duration.seconds(20)
    static let probeTime = Duration.seconds(10)
    static let refreshPeriod = Duration.seconds(60)
    static let mountPause = Duration.seconds(1)
    /// A removal's attribute is ignored after this time, because the removal may have been killed
    /// or the volume restored from the trash.
    static let removalSeconds: Int64 = 600
    /// After a reboot, this host's marks are kept this long, so that its containers can restart.
    static let returnTime = Duration.seconds(600)
    /// The number of boots whose marks a host recognizes as its own.
    static let bootsMax = 256
    static let assumedNamesMax = 1_000
    static let systemctlTime = Duration.seconds(10)
}
