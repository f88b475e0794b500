/// A volume whose bricks must restart to apply changed options, such as brick multiplexing.
public struct RestartInfo: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// The bricks that need a restart, as `HOST:/PATH`.
    public var bricks: [String]
    /// True if the bricks restart automatically. False if a restart would interrupt clients, and
    /// must be requested with `POST /v1/volumes/{volume}/restart-bricks`.
    public var automatic: Bool

    public init(volume: String, bricks: [String], automatic: Bool) {
        self.volume = volume
        self.bricks = bricks
        self.automatic = automatic
    }
}
