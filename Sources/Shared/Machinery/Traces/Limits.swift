enum Limits {
    /// Spans that wait for their export; further ones are dropped.
    static let spansWaiting = 1_024
    static let errorBytes = 400
}
