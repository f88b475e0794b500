/// Limits for local gRPC.
public enum Limits {
    /// The maximum size of a request or response. etcd's own request limit is 1.5 MiB.
    public static let messageBytes = 8 << 20
    static let streamsPerConnection = 1_000
    /// The delay between connection attempts. It is short because attempts are cheap and callers
    /// are waiting.
    static let reconnectMinMs = 20
    static let reconnectMaxMs = 100
}
