public import EventLoops

extension ServiceClock {
    /// The system clock, with `now` and `sleep` sped up. Use it only where the test expects every
    /// deadline of this clock to pass, so that an early one changes nothing.
    public static func faster(by factor: Int) -> ServiceClock {
        ServiceClock(
            now: { system.now() * factor }, unixMs: system.unixMs,
            sleep: { try await system.sleep($0 / factor) })
    }
}
