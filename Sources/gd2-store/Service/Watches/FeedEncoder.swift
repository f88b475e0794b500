import EtcdAPI
import FoundationEssentials
import StoreAPI
import SwiftProtobuf
import Synchronization

/// Makes etcd's watch messages of changes, and encodes each change once for all nodes.
final class FeedEncoder: Sendable {
    private struct Key: Hashable {
        var epoch: UInt64
        var revision: Int64
    }

    private let encoded = Mutex((changes: [Key: [UInt8]](), bytes: 0))

    /// No revision is split. A message without events says how far the watch has come.
    func messages(_ changes: [Change], in epoch: UInt64) throws -> [Etcdserverpb_WatchResponse] {
        var parts: [(revision: Int64, events: [UInt8])] = []
        var isOpen = false
        for change in changes {
            let events = try events(of: change, in: epoch)
            if !isOpen || events.isEmpty { parts.append((0, [])) }
            parts[parts.count - 1].revision = change.revision
            parts[parts.count - 1].events += events
            isOpen = !events.isEmpty && parts[parts.count - 1].events.count < Limits.feedBytes
        }
        // Messages that follow each other are one, and unknown fields are sent as they are
        // (protobuf.dev, "Encoding").
        return try parts.map { part in
            try .with {
                $0.header.revision = part.revision
                $0.unknownFields = try Google_Protobuf_Empty(serializedBytes: part.events)
                    .unknownFields
            }
        }
    }

    private func events(of change: Change, in epoch: UInt64) throws -> [UInt8] {
        guard !change.puts.isEmpty || !change.deletes.isEmpty else { return [] }
        let key = Key(epoch: epoch, revision: change.revision)
        if let known = encoded.withLock({ $0.changes[key] }) { return known }
        let bytes: [UInt8] = try Etcdserverpb_WatchResponse.with { $0.events = Self.events(change) }
            .serializedBytes()
        encoded.withLock { encoded in
            if encoded.bytes > Limits.watchBytes { encoded = ([:], 0) }
            encoded.changes[key] = bytes
            encoded.bytes += bytes.count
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
