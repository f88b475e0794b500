import GRPCCore
import StoreAPI
import Synchronization

/// Follows the store's changes, a whole revision at a time, through this node's shared watch.
struct StoreWatch: Sendable {
    let source: StoreSource
    let shared: SharedWatch

    /// Calls `body` with each change under `prefixes` after `after`. Returns only by throwing.
    func follow(
        prefixes: [String], after: Int64, epoch: UInt64,
        _ body: @escaping @Sendable (Change) async throws -> Void
    ) async throws {
        try await follow(
            prefixes: prefixes, after: after, epoch: epoch,
            batches: { changes in
                for change in changes { try await body(change) }
            })
    }

    /// Delivers all changes since the last call as one batch. Nil `prefixes` matches all keys.
    func follow(
        prefixes: [String]?, after: Int64, epoch: UInt64,
        batches body: @escaping @Sendable ([Change]) async throws -> Void
    ) async throws {
        let target = try await source.current(after: after, epoch: epoch)
        if after >= target { try await body([Change(revision: after, puts: [], deletes: [])]) }
        var reached = after
        while true {
            if let subscription = shared.subscribe(after: reached, current: target, epoch: epoch) {
                defer { shared.leave(subscription) }
                reached = try await follow(
                    subscription, prefixes: prefixes, after: reached, epoch: epoch, body)
            }
            // This follower is behind the shared window, so it uses its own watch to catch up.
            reached = try await catchUp(
                prefixes: prefixes, after: reached, epoch: epoch, body)
        }
    }

    /// Follows all keys for another node, which never gets its own watch on etcd. `body` also gets
    /// the run of the shared watch.
    func relay(
        after: Int64, epoch: UInt64,
        _ body: @escaping @Sendable ([Change], _ run: Int) async throws -> Void
    ) async throws {
        let target = try await source.current(after: after, epoch: epoch)
        if after >= target { try await body([Change(revision: after, puts: [], deletes: [])], 0) }
        try await shared.extend(backTo: after, epoch: epoch)
        if let subscription = shared.subscribe(after: after, current: target, epoch: epoch) {
            defer { shared.leave(subscription) }
            _ = try await follow(subscription, prefixes: nil, after: after, epoch: epoch) {
                try await body($0, subscription.run)
            }
        }
        throw SharedWatch.tooFarBehind
    }

    /// Returns the last delivered revision if a slow follower falls out of the window.
    private func follow(
        _ subscription: SharedWatch.Subscription, prefixes: [String]?, after: Int64, epoch: UInt64,
        _ body: @escaping @Sendable ([Change]) async throws -> Void
    ) async throws -> Int64 {
        var reached = after
        var updates = subscription.changes.makeAsyncIterator()
        while true {
            guard let changes = try shared.changes(after: reached, below: prefixes, subscription)
            else {
                return reached
            }
            try source.check(epoch)
            if let last = changes.last {
                try await body(changes)
                reached = last.revision
            } else {
                _ = await updates.next()
            }
            try Task.checkCancellation()
        }
    }

    private struct CaughtUp: Error { var reached: Int64 }

    private func catchUp(
        prefixes: [String]?, after: Int64, epoch: UInt64,
        _ body: @escaping @Sendable ([Change]) async throws -> Void
    ) async throws -> Int64 {
        do {
            try await source.watch(after: after, epoch: epoch) { [shared] changes in
                guard let reached = changes.last?.revision, reached > after else { return }
                var found = changes.compactMap { $0.below(prefixes) }
                // Report progress even if the rest of this response has no matching keys.
                if found.last?.revision != reached {
                    found.append(Change(revision: reached, puts: [], deletes: []))
                }
                try await body(found)
                if reached >= shared.floor { throw CaughtUp(reached: reached) }
            }
        } catch let error as CaughtUp { return error.reached }
        return after
    }
}
