import EtcdAPI
import FoundationEssentials
import Metrics
import StoreAPI
import SwiftProtobuf
import Synchronization

/// A message with only the last event of each key, for a node that is far behind. It must be
/// applied as one change, because the revisions inside it are incomplete. etcd and older voters
/// treat these watch IDs like any other.
public enum MergedUpdate {
    /// The ID with which a node requests a watch if it supports merged updates.
    public static let accepted: Int64 = 1 << 40
    /// The ID in a merged update.
    public static let sent = accepted + 1
}

/// Converts changes to etcd watch messages, encoding each change once for all nodes.
///
/// The caches belong to one run of the ``SharedWatch``. An epoch would not be enough, because an
/// etcd that was restored without gd2's knowledge reuses revisions.
final class FeedEncoder: Sendable {
    private struct Key: Hashable {
        var run: Int
        var revision: Int64
    }

    private struct Event {
        var key: String
        var revision: Int64
        var isFollowed: Bool
        /// A watch response with only this event.
        var bytes: [UInt8]
    }

    /// The last event of each key in a range of revisions, oldest first. Any suffix is the merged
    /// update for a later start, so nodes that were cut off at different times can share it.
    private struct Merge {
        var run: Int
        var revisions: ClosedRange<Int64>
        var bytes: [UInt8] = []
        var starts: [(revision: Int64, offset: Int)] = []

        func events(from revision: Int64) -> [UInt8] {
            Array(bytes[(starts.first { $0.revision >= revision }?.offset ?? bytes.count)...])
        }
    }

    private let merges = Mutex<[Merge]>([])
    /// Nodes that are fed at the same moment get the same message.
    private let parsed = Mutex<[(bytes: [UInt8], fields: UnknownStorage)]>([])
    private let encoded = Mutex((changes: [Key: [Event]](), bytes: 0))
    private let unfollowed: [String]
    private let sentBytes = Counter(label: "gd2_store_feed_bytes_total")

    /// `unfollowed` lists the prefixes that programs read only on demand.
    init(leavingOut unfollowed: [String]) { self.unfollowed = unfollowed }

    /// Never splits a revision. A message without events reports the watch's progress. Each message
    /// is built only after the previous one is sent, because hundreds of nodes may catch up at
    /// once.
    func send(
        _ changes: [Change], in run: Int,
        to write: (Etcdserverpb_WatchResponse) async throws -> Void
    ) async throws {
        var part: [UInt8] = []
        for (index, change) in changes.enumerated() {
            let next = changes.dropFirst(index + 1).first
            let isLast = change.isEmpty || next?.isEmpty != false || part.count >= Limits.feedBytes
            // In a message with events, only the last event shows how far the watch has come.
            for event in try events(of: change, in: run) where isLast || event.isFollowed {
                part += event.bytes
            }
            guard isLast else { continue }
            try await write(message(part, through: change.revision))
            part.removeAll(keepingCapacity: true)
        }
    }

    /// Like ``send(_:in:to:)``, but sends ``MergedUpdate`` messages.
    func sendMerged(
        _ changes: [Change], in run: Int,
        to write: (Etcdserverpb_WatchResponse) async throws -> Void
    ) async throws {
        var left = changes[...]
        while let first = left.first?.revision, let last = left.last?.revision {
            let merge = try known(from: first, atMost: last, in: run) ?? merge(left, in: run)
            let reached = merge.revisions.upperBound
            var message = try message(merge.events(from: first), through: reached)
            message.watchID = MergedUpdate.sent
            try await write(message)
            left = left.drop { $0.revision <= reached }
        }
    }

    /// Returns the kept merge that reaches furthest, unless it would gain only a few revisions.
    private func known(from first: Int64, atMost last: Int64, in run: Int) -> Merge? {
        let ends = min(first + Int64(Limits.mergedFrom), last)...last
        return merges.withLock { merges in
            merges.lazy.filter {
                $0.run == run && $0.revisions.contains(first)
                    && ends.contains($0.revisions.upperBound)
            }.max { $0.revisions.upperBound < $1.revisions.upperBound }
        }
    }

    /// Merges as many of `changes` as fit in a message, and at least one.
    private func merge(_ changes: ArraySlice<Change>, in run: Int) throws -> Merge {
        let first = changes[changes.startIndex].revision
        var (all, size, last) = ([Event](), 0, first)
        for change in changes where size < Limits.mergedBytes {
            last = change.revision
            for event in try events(of: change, in: run) where event.isFollowed {
                all.append(event)
                size += event.bytes.count
            }
        }
        var merge = Merge(run: run, revisions: first...last)
        var seen = Set<String>(minimumCapacity: all.count)
        let newest = all.reversed().filter { seen.insert($0.key).inserted }
        for event in newest.reversed() {
            merge.starts.append((event.revision, merge.bytes.count))
            merge.bytes += event.bytes
        }
        if merge.revisions.count > Limits.mergedFrom {
            merges.withLock { [merge] in $0 = $0.suffix(Limits.messagesKept - 1) + [merge] }
        }
        return merge
    }

    /// Concatenated messages parse as one message, and unknown fields are sent unchanged
    /// (protobuf.dev, "Encoding").
    private func message(_ events: [UInt8], through revision: Int64) throws
        -> Etcdserverpb_WatchResponse
    {
        sentBytes.increment(by: events.count)
        var message = Etcdserverpb_WatchResponse()
        message.header.revision = revision
        message.unknownFields = try parsed.withLock { parsed in
            if let known = parsed.last(where: { $0.bytes == events }) { return known.fields }
            let fields = try Google_Protobuf_Empty(serializedBytes: events).unknownFields
            parsed = parsed.suffix(Limits.messagesKept - 1) + [(events, fields)]
            return fields
        }
        return message
    }

    private func events(of change: Change, in run: Int) throws -> [Event] {
        guard !change.isEmpty else { return [] }
        let key = Key(run: run, revision: change.revision)
        if let known = encoded.withLock({ $0.changes[key] }) { return known }
        // This node received a merged update before it became a voter.
        guard change.puts.allSatisfy({ $0.modRevision == change.revision }) else {
            throw SharedWatch.tooFarBehind
        }
        let events = try Self.events(change).map { event in
            let key = String(decoding: event.kv.key, as: UTF8.self)
            return Event(
                key: key, revision: change.revision,
                isFollowed: !unfollowed.contains(where: key.hasPrefix),
                bytes: try Etcdserverpb_WatchResponse.with { $0.events = [event] }.serializedBytes()
            )
        }
        encoded.withLock { encoded in
            // The cache must hold a whole window, or each node that catches up would refill it.
            if encoded.bytes > Limits.feedWindowBytes * 5 / 4
                || encoded.changes.count > Limits.watchRevisions * 5 / 4
            {
                encoded = ([:], 0)
            }
            encoded.changes[key] = events
            encoded.bytes += change.bytes
        }
        return events
    }

    private static func events(_ change: Change) -> [Mvccpb_Event] {
        let deleted = change.deletes.map { key in
            Mvccpb_Event.with {
                $0.type = .delete
                $0.kv.key = Data(key.utf8)
                $0.kv.modRevision = change.revision
            }
        }
        return deleted
            + change.puts.map { put in
                Mvccpb_Event.with {
                    $0.kv = .with {
                        $0.key = Data(put.key.utf8)
                        $0.value = Data(put.value)
                        $0.createRevision = put.createRevision
                        $0.modRevision = put.modRevision
                        $0.lease = put.lease
                    }
                }
            }
    }
}
