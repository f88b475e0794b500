import GRPCCore
import Glibc
import Synchronization
import TestTiming
import Testing

@testable import LocalGRPC

/// Failed calls must not end a stream on the same connection. ``ResetShield`` and
/// ``StaleStreamFilter`` cite the library code that would close the connection.
@Suite(.serialized) struct FailedCallsTests {
    private let service = FloodService()

    @Test func aStreamSurvivesCallsThatTimeOut() async throws {
        try await withStream { client in
            let errors = await Self.flood(client, "Hang", timeout: .seconds(1))
            #expect(errors.count == 900)
        }
    }

    /// "Chatter" has responses in flight when its call is cancelled. Of 1,300 calls, some are still
    /// waiting for a free stream.
    @Test(arguments: [("Hang", 900), ("Chatter", 1_300)])
    func aStreamSurvivesCancelledCalls(method: String, count: Int) async throws {
        try await withStream { client in
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { _ = await Self.flood(client, method, count: count) }
                let running = min(count, Limits.streamsPerConnection - 1)
                try await until { service.counts.withLock { $0.started >= running } }
                group.cancelAll()
            }
            try await until { service.counts.withLock { $0.ended >= 900 } }
        }
    }

    @Test func aStreamSurvivesRejectedCalls() async throws {
        try await withStream { client in
            let errors = await Self.flood(client, "Reject")
            #expect(errors.count { ($0 as? RPCError)?.code == .resourceExhausted } == 900)
        }
    }

    /// Checks that one stream echoes a message before and after `body`.
    private func withStream(_ body: @escaping @Sendable (LocalClient) async throws -> Void)
        async throws
    {
        let callers = CallerTable(programs: [geteuid(): ["gd2-rest"]])
        try await LocalServerTests.with(callers, service) { client, _ in
            let (messages, input) = AsyncStream.makeStream(of: String.self)
            try await client.client.bidirectionalStreaming(
                request: StreamingClientRequest { writer in
                    for await message in messages { try await writer.write(message) }
                },
                descriptor: FloodService.method("Echo"), serializer: TextCoding(),
                deserializer: TextCoding(),
                options: LocalClient.options(timeout: .seconds(600), wait: true)
            ) { response in
                var echoes = response.messages.makeAsyncIterator()
                for round in 0..<20 {
                    if round == 1 { try await body(client) }
                    input.yield("\(round)")
                    let echo = try await echoes.next()
                    #expect(echo == "\(round)")
                }
            }
        }
    }

    /// Returns the errors of concurrent calls whose request streams stay open.
    private static func flood(
        _ client: LocalClient, _ method: String, count: Int = 900, timeout: Duration = .seconds(600)
    ) async -> [any Error] {
        await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<count {
                group.addTask {
                    try await client.client.bidirectionalStreaming(
                        request: StreamingClientRequest { _ in try await hangUntilCancelled() },
                        descriptor: FloodService.method(method), serializer: TextCoding(),
                        deserializer: TextCoding(),
                        options: LocalClient.options(timeout: timeout, wait: true)
                    ) { for try await _ in $0.messages {} }
                }
            }
            var errors: [any Error] = []
            while let result = await group.nextResult() {
                if case .failure(let error) = result { errors.append(error) }
            }
            return errors
        }
    }
}

private final class FloodService: RegistrableRPCService {
    let counts = Mutex((started: 0, ended: 0))

    static func method(_ name: String) -> MethodDescriptor {
        MethodDescriptor(fullyQualifiedService: "test.Flood", method: name)
    }

    func registerMethods<Transport: ServerTransport>(with router: inout RPCRouter<Transport>) {
        for name in ["Echo", "Hang", "Chatter", "Reject"] {
            router.registerHandler(
                forMethod: Self.method(name), deserializer: TextCoding(), serializer: TextCoding()
            ) { request, context in
                if name == "Reject" { throw RPCError(code: .resourceExhausted, message: "busy") }
                return StreamingServerResponse { writer in
                    if name == "Echo" {
                        for try await text in request.messages { try await writer.write(text) }
                        return [:]
                    }
                    self.counts.withLock { $0.started += 1 }
                    defer { self.counts.withLock { $0.ended += 1 } }
                    for _ in 0..<(name == "Chatter" ? 5 : 0) { try await writer.write("late") }
                    try await context.cancellation.cancelled
                    throw CancellationError()
                }
            }
        }
    }
}
