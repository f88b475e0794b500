/// Decides from the latency of reads whether a voter is overloaded. One slow read is not enough,
/// because an election also causes that.
struct LoadLevel {
    private(set) var isOverloaded = false
    /// Whether the last read was slow enough to postpone optional work.
    private(set) var isBusy = false
    /// Consecutive reads that disagree with ``isOverloaded``. A very slow read counts twice.
    private var contrary = 0

    mutating func record(_ latency: Duration) {
        isBusy = latency >= Limits.busyLatency
        let weight = latency >= Limits.overloadLatency * 4 ? 2 : 1
        contrary = (latency >= Limits.overloadLatency) == isOverloaded ? 0 : contrary + weight
        guard contrary >= Limits.overloadSamples else { return }
        isOverloaded.toggle()
        contrary = 0
    }
}
