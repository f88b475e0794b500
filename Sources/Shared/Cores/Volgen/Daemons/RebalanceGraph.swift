import Formats

extension GraphBuilder {
    /// The graph of the rebalance process: a client graph without caches.
    public mutating func addRebalance() throws(VolgenError) {
        let connection = Connection(hasCredentials: true, sendsGroups: false)
        addDistribute(over: try addSubvolumes(over: connection))
        stack(named: name, "debug/io-stats") { $1.applyLogging("client", to: &$0) }
    }
}
