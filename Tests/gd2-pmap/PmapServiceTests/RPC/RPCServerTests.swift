import Formats
import Glibc
import GlusterRPC
import Logging
import TestTiming
import Testing

@testable import PmapService

@Suite struct RPCServerTests {
    private static let program: UInt32 = 34_123_456

    private static func call(
        program: UInt32 = program, version: UInt32 = 1, procedure: UInt32, body: [UInt8] = []
    ) -> [UInt8] {
        callRecord(
            CallHeader(xid: 9, program: program, version: version, procedure: procedure),
            body: body)
    }

    @Test(arguments: [
        (call(procedure: 0), Answer.success([])),
        (call(procedure: 1, body: [0, 0, 0, 1, 97, 0, 0, 0]), .success([97])),
        (call(procedure: 1, body: [0, 0, 0, 9]), .garbageArguments),
        (call(procedure: 1, body: [0, 0, 0, 1]), .garbageArguments),
        (call(procedure: 4, body: [0, 0, 0, 1, 97, 0, 0, 0]), .success([97])),
        (call(procedure: 4, body: [0, 0, 0, 9]), .garbageArguments),
        (call(procedure: 5), .systemError),
        (call(procedure: 2), .systemError), (call(procedure: 7), .procedureUnavailable),
        (call(version: 3, procedure: 1), .programMismatch(low: 1, high: 2)),
        (call(program: 1, procedure: 1), .programUnavailable),
    ])
    func repliesConformToRFC5531(call: [UInt8], answer: Answer) async throws {
        try await Connection.with(Self.dispatcher) { connection in
            try connection.send(RecordDecoder.encode(call))
            #expect(try await connection.record() == answer.record(xid: 9))
        }
    }

    @Test func aCallWithoutAReplyDoesNotBlockTheNext() async throws {
        try await Connection.with(Self.dispatcher) { connection in
            let unreachable = RecordDecoder.encode(Self.call(procedure: 3))
            try connection.send(unreachable + RecordDecoder.encode(Self.call(procedure: 0)))
            #expect(try await connection.record() == Answer.success([]).record(xid: 9))
        }
    }

    @Test func anInvalidRecordClosesTheConnection() async throws {
        for bytes in [
            RecordDecoder.encode([1, 2, 3]), [0xff, 0xff, 0xff, 0xff],
            RecordDecoder.encode(Array(Self.call(procedure: 0).prefix(30))),
        ] as [[UInt8]] {
            try await Connection.with(Self.dispatcher) { connection in
                try connection.send(bytes)
                #expect(try await connection.record() == nil)
            }
        }
    }

    @Test func deniesAnotherRPCVersionAndKeepsTheConnectionOpen() async throws {
        try await Connection.with(Self.dispatcher) { connection in
            var bent = Self.call(procedure: 0)
            bent[11] = 3
            try connection.send(RecordDecoder.encode(bent))
            #expect(try await connection.record() == Answer.versionDenied(xid: 9))
            try connection.send(RecordDecoder.encode(Self.call(procedure: 0)))
            #expect(try await connection.record() == Answer.success([]).record(xid: 9))
        }
    }

    @Test func asynchronousCallsAllGetRepliesAndDoNotBlockOthers() async throws {
        try await Connection.with(Self.dispatcher) { connection in
            let letter = { (byte: UInt8) in [0, 0, 0, 1, byte, 0, 0, 0] as [UInt8] }
            let calls = [
                Self.call(procedure: 4, body: letter(1)), Self.call(procedure: 4, body: letter(2)),
                Self.call(procedure: 1, body: letter(3)), Self.call(procedure: 4, body: letter(4)),
            ]
            try connection.send(calls.flatMap { RecordDecoder.encode($0) })
            var bodies: [[UInt8]?] = []
            for _ in calls {
                bodies.append(try await connection.record().map { Array($0.suffix(1)) })
            }
            #expect(bodies == [[3], [1], [2], [4]])
        }
    }

    @Test func aSlowReaderGetsBackpressureAndLosesNoReplies() async throws {
        try await Connection.with(Self.dispatcher) { connection in
            let call = RecordDecoder.encode(Self.call(procedure: 6))
            var sent = 0
            // The server accepts a little more than the socket buffers hold, then stops reading.
            while sent < 100_000, try await connection.sendsWhole(call) { sent += 1 }
            #expect((10..<100_000).contains(sent))
            var (answers, callBacks) = (0, 0)
            while answers < sent, let record = try await connection.record() {
                if record.count > 1_000 { answers += 1 } else { callBacks += 1 }
            }
            #expect(answers == sent)
            // One callback per call while the socket was writable, and one for all remaining calls.
            #expect(callBacks > 0 && callBacks <= answers)
            try connection.send(RecordDecoder.encode(Self.call(procedure: 0)))
            #expect(try await connection.record() == Answer.success([]).record(xid: 9))
        }
    }

    private struct Failure: Error {}

    private static let dispatcher = RPCDispatcher(programs: [
        RPCProgram(
            program, version: 1, name: "test",
            procedures: [
                RPCProcedure(
                    1, "ECHO", now: { call in Array(try call.arguments.opaque(limit: 8)) }),
                RPCProcedure(2, "FAIL", now: { _ in throw Failure() }),
                RPCProcedure(3, "SILENT", now: { _ in nil }),
                RPCProcedure(
                    4, "LATER",
                    later: { call in
                        await Task.yield()
                        return Array(try call.arguments.opaque(limit: 8))
                    }),
                RPCProcedure(5, "LATER FAIL", later: { _ in throw Failure() }),
                RPCProcedure(
                    6, "LONG",
                    now: { call in
                        call.connection.callBack(program: 1, version: 1, procedure: 1)
                        return [UInt8](repeating: 7, count: 8_000)
                    }),
            ]), RPCProgram(program, version: 2, name: "test", procedures: []),
    ])
}

/// The client end of a socket pair. The server runs on the other end.
private final class Connection {
    private let socket: Int32
    private var decoder = RecordDecoder(limit: 1 << 20)
    /// Records that were received but not yet consumed.
    private var records: [[UInt8]] = []

    init(socket: Int32) { self.socket = socket }

    static func with(
        _ dispatcher: RPCDispatcher, _ body: (Connection) async throws -> Void
    ) async throws {
        var pair: [Int32] = [-1, -1]
        try #require(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &pair) == 0)
        let served = pair[1]
        defer { close(pair[0]) }
        _ = fcntl(pair[0], F_SETFL, O_NONBLOCK)
        var log = Logger(label: "test")
        log.logLevel = .critical
        let server = RPCServer(dispatcher: dispatcher, log: log, didClose: { _ in })
        let peer = RPCPeer(description: "test", isTrusted: false, pid: nil)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await server.serve(descriptor: served, peer: peer) }
            try await body(Connection(socket: pair[0]))
            group.cancelAll()
        }
    }

    func send(_ bytes: [UInt8]) throws {
        try #require(Glibc.send(socket, bytes, bytes.count, Int32(MSG_NOSIGNAL)) == bytes.count)
    }

    /// False if the socket stays full for 100 attempts. Stopping early only sends fewer calls.
    func sendsWhole(_ bytes: [UInt8]) async throws -> Bool {
        var (count, attempts) = (-1, 0)
        try await until {
            count = Glibc.send(socket, bytes, bytes.count, Int32(MSG_NOSIGNAL))
            attempts += 1
            return count >= 0 || errno != EAGAIN || attempts == 100
        }
        try #require(count < 0 || count == bytes.count)
        return count >= 0
    }

    /// The next record; nil at the end of the connection.
    func record() async throws -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 65_536)
        try await until("a record arrives or the connection ends") {
            while records.isEmpty {
                let count = recv(socket, &bytes, bytes.count, 0)
                guard count > 0 else { return count == 0 || errno == ECONNRESET }
                records = try decoder.add(bytes.prefix(count))
            }
            return true
        }
        return records.isEmpty ? nil : records.removeFirst()
    }
}
