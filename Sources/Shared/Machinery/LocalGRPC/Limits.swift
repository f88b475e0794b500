/// Limits for local gRPC.
public enum Limits {
    /// The maximum size of a request or response. etcd's own request limit is 1.5 MiB.
    public static let messageBytes = 8 << 20
    static let streamsPerConnection = 1_000
    /// The delay between connection attempts. It is short because attempts are cheap and callers
    /// are waiting.
    static let reconnectMinMs = 20
    static let reconnectMaxMs = 100
    /// NIOHTTP2Handler accepts 200 resets in a sliding window of this length, which can overlap two
    /// of ``ResetShield``'s fixed windows.
    static let resetWindow = Duration.seconds(30)
    static let forwardedResets = 90
    /// The running calls that a client may reset in one window. Their handlers can outlive their
    /// streams, so beyond this number NIOHTTP2Handler's limit applies and closes the connection.
    static let abandonedCalls = 10_000
    /// The input that a server buffers while its resets wait for a writable socket.
    static let heldInputBytes = 1 << 20
    /// grpc-swift's default `maxFrameSize`.
    static let framePayloadBytes = 16 << 10
    /// More than NIOHTTP2Handler accepts (`maximumSequentialContinuationFrames`).
    static let headerBlockFrames = 8
}
