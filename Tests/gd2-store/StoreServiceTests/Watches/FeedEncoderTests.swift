import EtcdAPI
import GRPCCore
import StoreAPI
import SwiftProtobuf
import Testing

@testable import StoreService

@Suite struct FeedEncoderTests {
    private func change(_ revision: Int64, bytes: Int) -> Change {
        let put = KeyValue(
            key: "a", value: Array(repeating: 1, count: bytes), createRevision: 2,
            modRevision: revision, lease: 7)
        return Change(revision: revision, puts: [put], deletes: ["b"])
    }

    @Test func batchesChangesIntoFewMessagesWithoutLoss() async throws {
        let changes = [
            change(5, bytes: 1), change(6, bytes: Limits.feedBytes), change(7, bytes: 1),
            change(8, bytes: 1), Change(revision: 11, puts: [], deletes: []),
        ]
        let encoder = FeedEncoder(leavingOut: [])
        try await encoder.send([change(5, bytes: 9)], in: 1) { _ in }
        try await encoder.send([changes[2]], in: 2) { _ in }
        var messages: [Etcdserverpb_WatchResponse] = []
        try await encoder.send(changes, in: 2) {
            messages.append(try .init(serializedBytes: $0.serializedBytes() as [UInt8]))
        }
        #expect(messages.count == 3)
        #expect(messages.flatMap { StoreSource.changes(in: $0, after: 4) } == changes)
    }

    @Test func omitsUnwatchedKeysExceptInTheLastRevision() async throws {
        let encoder = FeedEncoder(leavingOut: ["a"])
        var got: [Change] = []
        try await encoder.send([change(5, bytes: 1), change(6, bytes: 1)], in: 1) {
            got += StoreSource.changes(
                in: try .init(serializedBytes: $0.serializedBytes() as [UInt8]), after: 4)
        }
        #expect(got == [Change(revision: 5, puts: [], deletes: ["b"]), change(6, bytes: 1)])
    }

    @Test func sharedMergesGiveEachNodeExactlyWhatItMissed() async throws {
        let encoder = FeedEncoder(leavingOut: [])
        let apply = { (state: inout [String: KeyValue], change: Change) in
            for key in change.deletes { state[key] = nil }
            for put in change.puts { state[put.key] = put }
        }
        for run in [1, 2] {
            let history = (Int64(1)...600).map { revision in
                let put = KeyValue(
                    key: "k\(revision % 350)", value: [UInt8(run)], createRevision: 1,
                    modRevision: revision)
                return Change(
                    revision: revision, puts: [put], deletes: ["k\((revision + 50) % 350)"])
            }
            var ends: [[Int64]] = []
            for range in [10..<400, 200..<420, 5..<420, 20..<300, 390..<600, 30..<600] {
                var state = history[..<range.lowerBound].reduce(into: [:], apply)
                var got: [Change] = []
                try await encoder.sendMerged(Array(history[range]), in: run) {
                    got += StoreSource.changes(
                        in: try .init(serializedBytes: $0.serializedBytes() as [UInt8]), after: 0)
                }
                for change in got {
                    apply(&state, change)
                    #expect(state == history[..<Int(change.revision)].reduce(into: [:], apply))
                    #expect(change.puts.allSatisfy { $0.modRevision > range.lowerBound })
                }
                ends.append(got.map(\.revision))
            }
            #expect(ends == [[400], [400, 420], [420], [300], [600], [420, 600]])
        }
    }

    @Test func mergedUpdateIsOneChangeWithTheLastEventOfEachKey() async throws {
        let back = KeyValue(key: "b", value: [2], createRevision: 7, modRevision: 7)
        let changes = [
            change(5, bytes: 1), change(6, bytes: 2),
            Change(revision: 7, puts: [back], deletes: ["c"]),
            Change(revision: 9, puts: [], deletes: []),
        ]
        var got: [Change] = []
        try await FeedEncoder(leavingOut: []).sendMerged(changes, in: 1) {
            got += StoreSource.changes(
                in: try .init(serializedBytes: $0.serializedBytes() as [UInt8]), after: 4)
        }
        #expect(got == [Change(revision: 9, puts: changes[1].puts + [back], deletes: ["c"])])

        // A receiver would split the change by revision, and discard its older parts.
        let error = await #expect(throws: RPCError.self) {
            try await FeedEncoder(leavingOut: []).send(got, in: 1) { _ in }
        }
        #expect(error?.code == .outOfRange)
    }
}
