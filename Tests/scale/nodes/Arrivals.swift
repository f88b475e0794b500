import EtcdAPI
import FoundationEssentials
import GRPCCore
import Glibc
import SwiftProtobuf
import Synchronization

/// Uses a single write, so that lines from several processes do not interleave.
func say(_ line: String) { _ = write(1, line + "\n", line.utf8.count + 1) }

/// Prints how long each change took to reach all nodes in this process. Each change carries the
/// time of its request in the option `user.sent`.
final class Arrivals: MessageDeserializer {
    private struct State {
        var revisions: [Int64]
        /// Changes that have not reached every node yet, by revision.
        var sentMs: [Int64: Int64] = [:]
        /// The last revision that has been scanned for changes.
        var read: Int64 = 0
    }

    private static let mark = Array(#""user.sent":""#.utf8)
    private let state: Mutex<State>

    init(nodes: Int) { state = Mutex(State(revisions: Array(repeating: 0, count: nodes))) }

    /// Decodes only the leading header if another node in this process has already read the events.
    func deserialize<Bytes: GRPCContiguousBytes>(_ message: Bytes) throws
        -> Etcdserverpb_WatchResponse
    {
        try message.withUnsafeBytes { bytes in
            if bytes.count > 130, bytes[0] == 0x0a, bytes[1] < 0x80 {
                let head = try Etcdserverpb_WatchResponse(
                    serializedBytes: Array(bytes.prefix(2 + Int(bytes[1]))))
                if head.header.revision <= state.withLock({ $0.read }) { return head }
            }
            return try Etcdserverpb_WatchResponse(serializedBytes: Array(bytes))
        }
    }

    func node(_ number: Int, got message: Etcdserverpb_WatchResponse, upTo revision: Int64) {
        state.withLock { state in
            state.revisions[number] = revision
            guard revision > state.read else { return }
            for event in message.events
            where event.kv.modRevision > state.read
                && event.kv.key.reversed().starts(with: "/options".utf8.reversed())
            {
                let value = Array(event.kv.value)
                guard let found = value.firstRange(of: Self.mark) else { continue }
                let digits = value[found.upperBound...].prefix { $0 != UInt8(ascii: "\"") }
                state.sentMs[event.kv.modRevision] = Int64(String(decoding: digits, as: UTF8.self))
            }
            state.read = revision
        }
    }

    func report() async throws {
        while true {
            try await Task.sleep(for: .milliseconds(20))
            let nowMs = Int64(Date().timeIntervalSince1970 * 1_000)
            let arrived = state.withLock { state in
                let all = state.revisions.min() ?? 0
                let arrived = state.sentMs.filter { $0.key <= all }
                for revision in arrived.keys { state.sentMs[revision] = nil }
                return arrived.values
            }
            for sentMs in arrived { say("arrived \(sentMs) \(nowMs - sentMs)") }
        }
    }
}
