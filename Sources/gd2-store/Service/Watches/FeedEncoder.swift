import EtcdAPI
import FoundationEssentials
import StoreAPI
import SwiftProtobuf
import Synchronization

/// Converts changes to etcd watch messages, encoding each change once for all nodes.
final class FeedEncoder: Sendable {
    private struct Key: Hashable {
        var epoch: UInt64
        var revision: Int64
        var isWhole: Bool
    }

    private let encoded = Mutex((changes: [Key: [UInt8]](), bytes: 0))
    private let unfollowed: [String]

    /// `unfollowed` lists the prefixes that programs read only on demand.
    init(leavingOut unfollowed: [String]) { self.unfollowed = unfollowed }

    /// Never splits a revision. A message without events reports the watch's progress. Each message
    /// is built only after the previous one is sent, because hundreds of nodes may catch up at
    /// once.
    func send(
        _ changes: [Change], in epoch: UInt64,
        to write: (Etcdserverpb_WatchResponse) async throws -> Void
    ) async throws {
        var part: [UInt8] = []
        for (index, change) in changes.enumerated() {
            let next = changes.dropFirst(index + 1).first
            let isLast = change.isEmpty || next?.isEmpty != false || part.count >= Limits.feedBytes
            // In a message with events, only the last event shows how far the watch has come.
            part += try events(of: change, in: epoch, isWhole: isLast)
            guard isLast else { continue }
            // Concatenated messages parse as one message, and unknown fields are sent unchanged
            // (protobuf.dev, "Encoding").
            var message = Etcdserverpb_WatchResponse()
            message.header.revision = change.revision
            message.unknownFields = try Google_Protobuf_Empty(serializedBytes: part).unknownFields
            part.removeAll(keepingCapacity: true)
            try await write(message)
        }
    }

    private func events(of change: Change, in epoch: UInt64, isWhole: Bool) throws -> [UInt8] {
        guard !change.isEmpty else { return [] }
        let key = Key(epoch: epoch, revision: change.revision, isWhole: isWhole)
        if let known = encoded.withLock({ $0.changes[key] }) { return known }
        let events = Self.events(change).filter { event in
            isWhole || !unfollowed.contains { event.kv.key.starts(with: $0.utf8) }
        }
        let bytes: [UInt8] = try Etcdserverpb_WatchResponse.with { $0.events = events }
            .serializedBytes()
        encoded.withLock { encoded in
            if encoded.bytes > Limits.watchBytes { encoded = ([:], 0) }
            encoded.changes[key] = bytes
            encoded.bytes += bytes.count + MemoryLayout<Key>.size
        }
        return bytes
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
