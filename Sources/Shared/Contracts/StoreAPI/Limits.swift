/// Size limits for store requests and responses.
public enum Limits {
    /// Bricks in one record: about 200 bytes each, so a record stays below 32 KiB.
    public static let bricksPerRecord = 128
    /// Operations in one Txn (etcd's `--max-txn-ops` default).
    public static let txnOperationsMax = 128
    /// Bytes of one value; etcd refuses a request of 1.5 MiB.
    public static let valueBytesMax = 256 * 1024
    /// Keys per page of a range response.
    public static let rangePageKeys: Int64 = 1_000
    /// Spans that end within this time are exported together.
    static let spansGathered: Duration = .seconds(1)
}
