import EtcdAPI
import FoundationEssentials
import GRPCCore
import GlusterModel
import Membership
import StoreAPI
import SwiftProtobuf

/// The source of changes for a node's shared watch.
protocol WatchSource: Sendable {
    func current(after: Int64, epoch: UInt64) async throws -> Int64
    var isReached: Bool { get async }
    func watch(
        after: Int64, epoch: UInt64, _ body: @escaping @Sendable ([Change]) async throws -> Void
    ) async throws
    func makeEvent() async throws
}

/// An etcd watch on all of the cluster's keys.
struct StoreSource: WatchSource {
    let upstream: Upstream
    let state: StoreState
    let reads = Batcher<Void, Etcdserverpb_RangeResponse>(sizeMax: .max)

    /// Returns the store's current revision. Throws if `epoch` is not the current epoch, or if
    /// `after` is ahead of the store.
    func current(after: Int64, epoch: UInt64) async throws -> Int64 {
        try await upstream.checkRouteAndEpoch()
        let keys = state.identity.store.keys
        let request = Etcdserverpb_RangeRequest.with { $0.key = Data(keys.epoch.utf8) }
        let reply =
            try await upstream.peers.pace.isCrowded
            ? reads.submit(()) { _ in try await upstream.read(request) } : upstream.read(request)
        try upstream.check(found: reply.kvs.first?.value)
        try check(epoch)
        // etcd has lost data, so the caller's state is from a different history.
        guard after <= reply.header.revision else {
            throw RPCError(
                code: .outOfRange,
                message: "the store (etcd) has lost recent changes and is behind the local cache "
                    + "(cache revision \(after)); the cache will be reloaded")
        }
        return reply.header.revision
    }

    /// Whether the store is reachable now.
    var isReached: Bool { get async { await upstream.answersNow } }

    /// Calls `body` with an empty list when the watch opens, then with the changes after `after`,
    /// in order. A trailing empty change reports progress. Returns only by throwing.
    func watch(
        after: Int64, epoch: UInt64, _ body: @escaping @Sendable ([Change]) async throws -> Void
    ) async throws {
        let keys = state.identity.store.keys
        try await upstream.following { [self] in
            try await upstream.watch.watch(options: EtcdConnection.streamOptions) { writer in
                try await writer.write(
                    .with { request in
                        request.createRequest = .with {
                            $0.key = Data(keys.prefix.utf8)
                            $0.rangeEnd = Data(StoreKeys.rangeEnd(keys.prefix))
                            $0.startRevision = after + 1
                            $0.progressNotify = true
                            // Missed events arrive in one response of up to 1,000 revisions
                            // (mvcc/watcher_group.go), which may exceed the message size limit.
                            $0.fragment = true
                            if upstream.peers.isOneOfMany { $0.watchID = MergedUpdate.accepted }
                        }
                    })
                // Keep the request side open. etcd ends the watch through a response.
                try await Task.sleep(for: .seconds(3_600 * 24 * 365))
            } onResponse: { answers in
                var earlier: [Mvccpb_Event] = []
                for try await part in answers.messages {
                    if part.canceled { throw Self.canceled(part) }
                    upstream.noteWatchMessage()
                    // One revision may be in several parts.
                    if part.fragment {
                        earlier += part.events
                        continue
                    }
                    var answer = part
                    answer.events = earlier + part.events
                    earlier = []
                    try check(epoch)
                    try await body(answer.created ? [] : Self.changes(in: answer, after: after))
                }
            }
        }
        throw RPCError(code: .unavailable, message: "etcd closed the watch")
    }

    /// Generates an event by rewriting this node's `alive/<peer>` key unchanged.
    ///
    /// In a large cluster, a late change usually means a busy voter, and every node would write.
    /// Only an external etcd has other users.
    func makeEvent() async throws {
        if upstream.peers.isOneOfMany {
            guard state.isExternal else { return }
            try await Task.sleep(
                for: upstream.peers.pace.search(after: .max) * .random(in: 0..<1.0))
        }
        let key = state.identity.store.keys.alive(state.identity.peer)
        _ = try await upstream.kv.put(
            .with {
                $0.key = Data(key.utf8)
                $0.ignoreValue = true
                $0.ignoreLease = true
            }, options: EtcdConnection.options)
    }

    func check(_ epoch: UInt64) throws {
        let current = state.identity.epoch.number
        guard epoch == current else {
            throw RPCError(
                code: .aborted,
                message: "the store was recovered, restored or moved to another etcd, so the "
                    + "local cache will be reloaded (store epoch \(current), cache epoch "
                    + "\(epoch))"
            )
        }
    }

    private static func canceled(_ answer: Etcdserverpb_WatchResponse) -> RPCError {
        if answer.compactRevision > 0 {
            return RPCError(
                code: .outOfRange,
                message: "cannot catch up on configuration changes: "
                    + "etcd has discarded (compacted) those before "
                    + "revision \(answer.compactRevision)"
            )
        }
        return RPCError(
            code: .unavailable, message: "etcd closed the watch: \(answer.cancelReason)")
    }

    /// Returns one change per revision, or one in total for a merged update.
    static func changes(
        in answer: Etcdserverpb_WatchResponse, after: Int64
    ) -> [Change] {
        var changes: [Change] = []
        for event in answer.events {
            let isMerged = answer.watchID == MergedUpdate.sent
            let revision = isMerged ? answer.header.revision : event.kv.modRevision
            if changes.last?.revision != revision {
                changes.append(Change(revision: revision, puts: [], deletes: []))
            }
            switch event.type {
            case .put: changes[changes.count - 1].puts.append(KeyValue(event.kv))
            case .delete:
                changes[changes.count - 1].deletes.append(
                    String(decoding: event.kv.key, as: UTF8.self))
            case .UNRECOGNIZED: break
            }
        }
        // Without events it is a progress notice: everything up to its revision has been sent.
        if answer.events.isEmpty, answer.header.revision > after {
            changes.append(Change(revision: answer.header.revision, puts: [], deletes: []))
        }
        return changes
    }
}
