import EtcdAPI

/// This node's etcd as a member of the store.
protocol RaftEngine: Sendable {
    /// Throws if there is no response within `time`.
    func status(within time: Duration) async throws -> Etcdserverpb_StatusResponse
    func members() async throws -> [Etcdserverpb_Member]
    /// Returns the ID of the new member.
    func addLearner(at url: String) async throws -> UInt64
    /// Promotes a learner to a voter. Returns false if it has not caught up yet.
    func promote(_ member: UInt64) async throws -> Bool
    func remove(_ member: UInt64) async throws
    func setURL(_ url: String, of member: UInt64) async throws
    func moveLead(to member: UInt64) async throws
    /// Calls `write` with each chunk of the snapshot, in order.
    func snapshot(_ write: @escaping @Sendable ([UInt8]) throws -> Void) async throws
}
