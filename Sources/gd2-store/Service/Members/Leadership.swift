import Synchronization

/// Whether this node's etcd is the leader, and if so, the status of its membership plan.
final class Leadership: Sendable {
    private struct State {
        var leads = false
        var plan = Leadership.elsewhere
        var isSettled = false
    }

    private static let elsewhere =
        "this node is not the etcd leader; only the leader adds and removes etcd voters"
    private let state = Mutex(State())

    var leads: Bool { state.withLock { $0.leads } }
    /// The membership change that is in progress or pending.
    var plan: String { state.withLock { $0.plan } }
    /// True if no membership change is needed or currently possible.
    var isSettled: Bool { state.withLock { $0.isSettled } }

    func take() { state.withLock { $0.leads = true } }
    func lose() { state.withLock { $0 = State() } }
    func plan(_ text: String) { state.withLock { $0.plan = text } }
    func settle(_ isSettled: Bool) { state.withLock { $0.isSettled = isSettled } }
}
