enum Limits {
    /// The maximum number of spans queued for export. Further spans are dropped.
    static let spansWaiting = 1_024
    static let errorBytes = 400
}
