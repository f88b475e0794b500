public import GlusterModel

/// Tracks which runs of each node's gd2-store call this node, and from where. Each run has its own
/// ID, so an ID reappears after a different one only if both runs are alive.
public struct PeerRuns: Sendable {
    private struct Call {
        var run: String
        var address: String
    }

    private var calls: [PeerID: (last: Call, before: Call?)] = [:]
    private var reported: Set<PeerID> = []

    public init() {}

    /// Returns both addresses the first time that two runs of `peer` are found alive at once, and
    /// nil otherwise. `run` is empty for versions that have no run IDs.
    public mutating func called(
        _ peer: PeerID, run: String, from address: String
    ) -> [String]? {
        guard !run.isEmpty else { return nil }
        let call = Call(run: run, address: address)
        guard let (last, before) = calls[peer] else {
            calls[peer] = (call, nil)
            return nil
        }
        guard last.run != run else { return nil }
        calls[peer] = (call, last)
        guard before?.run == run else {
            reported.remove(peer)
            return nil
        }
        return reported.insert(peer).inserted ? [last.address, address] : nil
    }
}
