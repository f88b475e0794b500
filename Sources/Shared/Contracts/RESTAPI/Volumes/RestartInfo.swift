/// A volume whose bricks wait for a restart, to move into or out of a shared process: an element of
/// `GET /v1/cluster/restarts`. Not in GD2.
public struct RestartInfo: Hashable, Sendable, Codable {
    public var volume: String
    /// `HOST:PATH` of each.
    public var bricks: [String]
    /// Whether they restart by themselves. Otherwise clients would get errors, so they wait for
    /// `POST /v1/volumes/{volume}/restart-bricks`.
    public var automatic: Bool

    public init(volume: String, bricks: [String], automatic: Bool) {
        self.volume = volume
        self.bricks = bricks
        self.automatic = automatic
    }
}
