/// Limits for reading xlators. The largest xlator in GlusterFS 10.3 has 50 options in 30 KB.
public enum Limits {
    static let filesMax = 512
    static let optionsPerXlator = 512
    static let valuesPerOption = 64
    static let stringBytes = 8 << 10
    /// The maximum JSON size of one xlator.
    static let xlatorBytes = 512 << 10
    /// The maximum JSON size of the whole table.
    public static let tableBytes = 4 << 20
    static let failureTextBytes = 500
    /// The wall time, CPU time and memory limits for loading and reading one xlator.
    public static let xlatorTime: Duration = .seconds(3)
    static let xlatorCPUSeconds: UInt32 = 2
    static let xlatorMemoryBytes: UInt64 = 2 << 30
    /// After this time, the remaining xlators are skipped.
    static let directoryTime: Duration = .seconds(20)
    /// The helper is killed after this time.
    public static let helperTime: Duration = .seconds(30)
    /// How often the xlator files are checked for a GlusterFS update.
    public static let checkEvery: Duration = .seconds(60)
    /// The number of attempts to read the same files. After that, they are skipped until they
    /// change.
    public static let tries = 3
}
