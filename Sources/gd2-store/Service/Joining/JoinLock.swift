import GD2Error
import Synchronization

/// Prevents a node from joining two clusters, and from admitting nodes to a cluster that it is
/// about to abandon. Both would happen when all nodes probe each other at once. Callers never wait
/// for the lock, because two nodes that invite each other would deadlock.
final class JoinLock: Sendable {
    private enum State: Equatable {
        /// The number of nodes that are being admitted.
        case admitting(Int)
        case joining
        /// The node has joined another cluster. This state lasts until gd2-store restarts.
        case joined
    }

    private let state = Mutex(State.admitting(0))

    /// The code is not `unavailable`, which callers treat as a failed connection.
    static let busy = GD2Error(
        .conflict,
        "one of the two nodes is already joining a cluster or adding another node; check that "
            + "you are not joining a node to itself, then try again in a moment", because: .busy)

    var hasJoined: Bool { state.withLock { $0 == .joined } }
    var isJoining: Bool { state.withLock { $0 == .joining || $0 == .joined } }

    /// Runs `body`, which joins this node to another cluster.
    func joining<Value>(_ body: () async throws -> Value) async throws -> Value {
        try state.withLock { state in
            guard state == .admitting(0) else { throw Self.busy }
            state = .joining
        }
        var next = State.admitting(0)
        defer { state.withLock { [next] in $0 = next } }
        let value = try await body()
        next = .joined
        return value
    }

    /// Runs `body`, which admits another node to this node's cluster.
    func admitting<Value>(_ body: () async throws -> Value) async throws -> Value {
        guard countAdmissions(1) else { throw Self.busy }
        defer { _ = countAdmissions(-1) }
        return try await body()
    }

    private func countAdmissions(_ change: Int) -> Bool {
        state.withLock { state in
            guard case .admitting(let count) = state else { return false }
            state = .admitting(count + change)
            return true
        }
    }
}
