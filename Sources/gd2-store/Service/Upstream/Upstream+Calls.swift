import EtcdAPI
import FoundationEssentials
import GRPCCore
import GlusterModel
import Membership
import StoreAPI
import Synchronization

extension Upstream {
    // MARK: Availability

    /// Throws UNAVAILABLE, with the reason, if the last check did not reach the store.
    func check() throws {
        try checkEpoch()
        guard answers || !hasCheckedRoute else {
            let status = store.status
            // The status may be older than the last check.
            let message =
                status.available
                ? "the store did not respond to this node's last health check; try again, "
                    + "or see glustercli cluster members" : status.message
            throw RPCError(code: .unavailable, message: message)
        }
    }

    /// Throws UNAVAILABLE while the route leads to a store with an older epoch than this node's.
    /// After a recovery on another node, the old voters may still serve discarded data.
    func checkEpoch() throws {
        let (hasCheckedRoute, found, isEmptied) = state.withLock {
            ($0.hasCheckedRoute, $0.epoch, $0.emptied.contains($0.route))
        }
        guard !isEmptied else {
            throw RPCError(code: .unavailable, message: store.identity.emptied)
        }
        let wanted = store.identity.epoch
        guard !hasCheckedRoute || found >= wanted else {
            throw RPCError(
                code: .unavailable,
                message:
                    "this node can reach only an outdated copy of the store (etcd), from before "
                    + "the last recovery, restore or migration (epoch \(found), expected "
                    + "\(wanted)); check the connection to the other nodes"
            )
        }
    }

    /// Like ``checkEpoch()``, but first waits for the initial route check.
    func checkRouteAndEpoch() async throws {
        await ensureRouteChecked()
        try checkEpoch()
        try spareVoters()
    }

    /// In a large cluster, a node that has lost the store sends the voters only its route checks.
    func spareVoters() throws {
        guard peers.isOneOfMany, hasCheckedRoute, !answers else { return }
        throw RPCError(
            code: .unavailable,
            message:
                "the store is unreachable: "
                + "no voting etcd member responded to this node's last health check; "
                + "see glustercli peer status")
    }

    /// Keeps the first caller after startup from reading a store that has lost its data.
    private func ensureRouteChecked() async {
        if !hasCheckedRoute, store.identity.expectsStore { await refresh() }
    }

    /// Throws if a missing epoch record shows that the store has lost the cluster.
    func check(found epoch: Data?) throws {
        guard epoch == nil, store.identity.expectsStore else { return }
        state.withLock { _ = $0.emptied.insert($0.route) }
        try checkEpoch()
    }

    // MARK: Calls

    func calling<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await using(isStream: false, body)
    }

    func following<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await using(isStream: true, body)
    }

    /// Reads for gd2-store itself, which waits longer for a busy voter than its callers can.
    func read(_ request: Etcdserverpb_RangeRequest) async throws -> Etcdserverpb_RangeResponse {
        var options = EtcdConnection.options
        guard peers.pace.isCrowded else { return try await kv.range(request, options: options) }
        options.timeout = peers.pace.slowVoter
        return try await following { [self, options] in
            try await kv.range(request, options: options)
        }
    }

    /// Aborts the call when the route changes. It would otherwise hang on an unresponsive node or
    /// on an etcd without quorum.
    private func using<Value: Sendable>(
        isStream: Bool, _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        await ensureRouteChecked()
        try check()
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self)
        let (number, route) = state.withLock { state in
            if !isStream { state.calls += 1 }
            return (state.users.add(isStream: isStream, continuation), state.route)
        }
        defer { state.withLock { $0.users.remove(number) } }
        return try await withThrowingTaskGroup(of: Value?.self) { group in
            group.addTask {
                do { return try await body() } catch { throw CallFailure.named(error, "\(route)") }
            }
            group.addTask {
                for await _ in stream {}
                return nil
            }
            defer { group.cancelAll() }
            guard let value = try await group.next() ?? nil else {
                // The call may already have taken effect.
                throw RPCError(
                    code: .deadlineExceeded,
                    message:
                        "the request was interrupted because the etcd leader "
                        + "or the connection to etcd changed; "
                        + "if you requested a change, check whether it took effect")
            }
            return value
        }
    }
}
