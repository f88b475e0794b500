import GD2Error
import GRPCCore
import Glibc
import Logging
import Seeded
import ServiceLifecycle
import TemporaryFolder
import TestTiming
import Testing

@testable import LocalGRPC

/// A server on a Unix socket and a client of it, both in this process.
@Suite struct LocalServerTests {
    private static let forged: Metadata = ["gd2-peer-credentials": "1,4242,4242"]

    @Test func identifiesTheCallerByKernelCredentials() async throws {
        let table = CallerTable(programs: [geteuid(): ["gd2-rest"], 4_242: ["admin"]])
        try await Self.with(table) { client, _ in
            for metadata in [Self.forged, [:]] {
                let answer = try await Self.ask(client, metadata)
                #expect(answer == "\(getpid()) \(geteuid()) gd2-rest")
            }
        }
    }

    @Test func rejectsAnUnlistedUserDespiteForgedCredentials() async throws {
        try await Self.with(CallerTable(programs: [4_242: ["admin"]])) { client, _ in
            let error = await #expect(throws: RPCError.self) {
                try await Self.ask(client, Self.forged)
            }
            #expect(error?.code == .permissionDenied)
            #expect(error?.message.contains("uid \(geteuid())") == true)
        }
    }

    @Test(arguments: ["fail", "fail-late"])
    func aServiceErrorArrivesIntact(when program: String) async throws {
        let table = CallerTable(programs: [geteuid(): [program]])
        try await Self.with(table) { client, _ in
            let error = await #expect(throws: RPCError.self) { try await Self.ask(client, [:]) }
            let expected = GD2Error(.conflict, "volume gv0 is started", fields: ["volume": "gv0"])
            #expect(error.map { GD2Error($0, from: "test") } == expected)
        }
    }

    @Test func aJSONMethodChecksItsCallerAndPassesErrorsOn() async throws {
        let method = LocalMethod<Int, [String]>("test.Words/Repeat")
        let service = method.service(for: ["gd2-store"]) { count in
            guard count >= 0 else { throw GD2Error(.invalid, "negative") }
            return Array(repeating: "x", count: count)
        }
        func call(_ count: Int, _ path: String) async throws(GD2Error) -> [String] {
            try await method.call(count, at: path, of: "words", timeout: .seconds(3_600))
        }
        try await Self.with(CallerTable(programs: [geteuid(): ["gd2-store"]]), service) { _, path in
            let argv = try await call(2, path)
            #expect(argv == ["x", "x"])
            await #expect(throws: GD2Error(.invalid, "negative")) { try await call(-1, path) }
            let error = await #expect(throws: GD2Error.self) { try await call(1, path + "-none") }
            #expect(error?.message.contains("systemctl status words") == true)
        }
        try await Self.with(CallerTable(programs: [geteuid(): ["gd2-pmap"]]), service) { _, path in
            let error = await #expect(throws: GD2Error.self) { try await call(1, path) }
            #expect(error?.code == .notAllowed)
        }
    }

    /// The error of a call to etcd or to another node carries that response's HTTP/2 headers.
    @Test(arguments: ["relay", "relay-late"])
    func aRelayedErrorDoesNotCloseTheConnection(when program: String) async throws {
        let table = CallerTable(programs: [geteuid(): [program]])
        try await Self.with(table) { client, _ in
            let error = await #expect(throws: RPCError.self) { try await Self.ask(client, [:]) }
            #expect(error?.code == .unavailable)
            #expect(error?.message == "etcdserver: no leader")
            #expect(error.map { Array($0.metadata[stringValues: "gd2-code"]) } == ["unavailable"])
            #expect(error?.metadata.contains { $0.key == "gd2-refusal" } == false)
        }
    }

    /// grpc-swift's HTTP/2 closes a connection after 200 PINGs in 30 s; grpc-go sends that many.
    @Test func acknowledgesAll500PINGs() async throws {
        try await Self.with(CallerTable(programs: [:])) { _, path in
            let client = try Self.socket(path, connect)
            defer { close(client) }
            let settings: [UInt8] = [0, 0, 0, 4, 0, 0, 0, 0, 0]
            let ping: [UInt8] = [0, 0, 8, 6, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8]
            var bytes = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8) + settings
            for _ in 0..<500 { bytes += ping }
            try #require(Glibc.send(client, bytes, bytes.count, 0) == bytes.count)
            _ = fcntl(client, F_SETFL, O_NONBLOCK)
            var read: [UInt8] = []
            var buffer = [UInt8](repeating: 0, count: 65_536)
            try await until {
                let count = recv(client, &buffer, buffer.count, 0)
                if count > 0 { read += buffer.prefix(count) }
                return count == 0 || Self.answers(in: read) >= 500
            }
            #expect(Self.answers(in: read) == 500)
        }
    }

    /// swift-nio traps if an accepted connection is dropped without being served.
    @Test func aServerThatStopsWhileClientsConnectDoesNotTrap() async throws {
        for _ in 0..<rounds(5, long: 20) {
            try await Self.with(CallerTable(programs: [:])) { _, path in
                for _ in 0..<200 { close(try Self.socket(path, connect)) }
                let kept = try (0..<8).map { _ in try Self.socket(path, connect) }
                for descriptor in kept { close(descriptor) }
            }
        }
    }

    /// The server also must not drop a call that starts during shutdown.
    @Test func aServerThatStopsDuringCallsDoesNotTrap() async throws {
        let table = CallerTable(programs: [geteuid(): ["gd2-rest"]])
        for _ in 0..<rounds(3, long: 10) {
            var callers: [Task<Void, Never>] = []
            try await Self.with(table) { client, _ in
                callers = (0..<8).map { _ in
                    Task { while (try? await Self.ask(client, [:])) != nil {} }
                }
                for _ in 0..<20 { _ = try await Self.ask(client, [:]) }
            }
            for caller in callers { caller.cancel() }
            for caller in callers { await caller.value }
        }
    }

    /// Counts the PING acknowledgments among the frames in `bytes`.
    private static func answers(in bytes: [UInt8]) -> Int {
        var (rest, count) = (bytes[...], 0)
        while rest.count >= 9 {
            let head = Array(rest.prefix(9))
            if head[3] == 6, head[4] == 1 { count += 1 }
            rest = rest.dropFirst(9 + (Int(head[0]) << 16 | Int(head[1]) << 8 | Int(head[2])))
        }
        return count
    }

    private static let method = MethodDescriptor(fullyQualifiedService: "test.Who", method: "Am")

    private static func ask(_ client: LocalClient, _ metadata: Metadata) async throws -> String {
        try await client.client.unary(
            request: ClientRequest(message: "", metadata: metadata), descriptor: method,
            serializer: TextCoding(), deserializer: TextCoding(),
            options: LocalClient.options(timeout: .seconds(120), wait: true)
        ) { try $0.message }
    }

    static func with(
        _ callers: CallerTable, _ service: (any RegistrableRPCService)? = nil,
        _ body: (LocalClient, _ path: String) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            let path = directory + "/s"
            var log = Logger(label: "test")
            log.logLevel = .critical
            let server = LocalServer(
                listening: try listen(path), callers: callers,
                services: [service ?? WhoService(method: method)], log: log)
            let client = try LocalClient(path: path)
            let services = ServiceGroup(services: [server], logger: log)
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await services.run() }
                group.addTask { try await client.run() }
                var failure: (any Error)?
                do { try await body(client, path) } catch { failure = error }
                await services.triggerGracefulShutdown()
                try await group.next()
                group.cancelAll()
                while let result = await group.nextResult() { _ = result }
                if let failure { throw failure }
            }
        }
    }

    private static func listen(_ path: String) throws -> Int32 {
        let descriptor = try socket(path, bind)
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
        try #require(Glibc.listen(descriptor, 8) == 0)
        return descriptor
    }

    /// A stream socket that `attach` binds or connects.
    private static func socket(
        _ path: String, _ attach: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) throws -> Int32 {
        let descriptor = Glibc.socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let result = withUnsafePointer(to: address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                attach(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        try #require(result == 0)
        return descriptor
    }
}

/// Returns the caller's identity. Throws its own error for the program "fail", and an upstream
/// server's for "relay". With the suffix "-late", it throws after the headers, as streams do.
private struct WhoService: RegistrableRPCService {
    let method: MethodDescriptor

    func registerMethods<Transport: ServerTransport>(with router: inout RPCRouter<Transport>) {
        router.registerHandler(
            forMethod: method, deserializer: TextCoding(), serializer: TextCoding()
        ) { _, context in
            let caller = context.localCaller
            let errors: [String: any Error] = [
                "fail": GD2Error(.conflict, "volume gv0 is started", fields: ["volume": "gv0"]),
                "relay": RPCError(
                    code: .unavailable, message: "etcdserver: no leader",
                    metadata: [
                        ":status": "200", "content-type": "application/grpc",
                        "gd2-code": "unavailable", "gd2-refusal": "removed",
                    ]),
            ]
            for (program, error) in errors {
                if caller.programs.contains(program) { throw error }
                if caller.programs.contains(program + "-late") {
                    return StreamingServerResponse { _ in throw error }
                }
            }
            let who = caller.credentials
            let text = "\(who.pid) \(who.uid) \(caller.programs.sorted().joined(separator: ","))"
            return StreamingServerResponse(single: ServerResponse(message: text))
        }
    }
}

struct TextCoding: MessageSerializer, MessageDeserializer {
    func serialize<Bytes: GRPCContiguousBytes>(_ message: String) throws -> Bytes {
        Bytes(Array(message.utf8))
    }

    func deserialize<Bytes: GRPCContiguousBytes>(_ bytes: Bytes) throws -> String {
        bytes.withUnsafeBytes { String(decoding: $0, as: UTF8.self) }
    }
}
