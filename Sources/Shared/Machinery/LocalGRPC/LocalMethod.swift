import FoundationEssentials
public import GD2Error
public import GRPCCore
import GRPCNIOTransportHTTP2Posix

/// A gRPC method with JSON messages, for calls too infrequent to justify a persistent connection.
public struct LocalMethod<Request: Codable & Sendable, Response: Codable & Sendable>: Sendable {
    fileprivate let descriptor: MethodDescriptor

    /// `name` has the form `SERVICE/METHOD`.
    public init(_ name: String) {
        let service = name.prefix { $0 != "/" }
        descriptor = MethodDescriptor(
            fullyQualifiedService: String(service),
            method: String(name.dropFirst(service.count + 1)))
    }

    /// Fails immediately if no server is listening. `program` names the server in error messages.
    public func call(_ request: Request, at path: String, of program: String, timeout: Duration)
        async throws(GD2Error) -> Response
    {
        do { return try await call(request, LocalClient(path: path), timeout) } catch {
            if let error = error as? RPCError { throw GD2Error(error, from: program) }
            throw GD2Error(.unavailable, "cannot call \(program): \(error)")
        }
    }

    private func call(_ request: Request, _ local: LocalClient, _ timeout: Duration) async throws
        -> Response
    {
        try await withThrowingTaskGroup(of: Void.self, returning: Response.self) { group in
            group.addTask { try await local.run() }
            defer { group.cancelAll() }
            return try await call(request, through: local.client, timeout: timeout)
        }
    }

    /// Uses an existing connection, and throws `RPCError`.
    public func call(
        _ request: Request, through client: GRPCClient<some ClientTransport>, timeout: Duration
    ) async throws -> Response {
        try await client.unary(
            request: ClientRequest(message: request), descriptor: descriptor,
            serializer: JSONMessage<Request>(), deserializer: JSONMessage<Response>(),
            options: LocalClient.options(timeout: timeout, wait: false)
        ) { try $0.message }
    }

    /// Serves the method to `programs`, which are names from the server's ``CallerTable``.
    public func service(
        for programs: Set<String>, _ handle: @escaping @Sendable (Request) async throws -> Response
    ) -> any RegistrableRPCService {
        service(allowing: { !$0.localCaller.programs.isDisjoint(with: programs) }, handle)
    }

    /// Serves the method to the callers that `isAllowed` accepts.
    public func service(
        allowing isAllowed: @escaping @Sendable (ServerContext) throws -> Bool,
        _ handle: @escaping @Sendable (Request) async throws -> Response
    ) -> any RegistrableRPCService {
        MethodService(method: self, isAllowed: isAllowed, handle: handle)
    }
}

private struct MethodService<Request: Codable & Sendable, Response: Codable & Sendable>:
    RegistrableRPCService
{
    let method: LocalMethod<Request, Response>
    let isAllowed: @Sendable (ServerContext) throws -> Bool
    let handle: @Sendable (Request) async throws -> Response

    func registerMethods<Transport: ServerTransport>(with router: inout RPCRouter<Transport>) {
        router.registerHandler(
            forMethod: method.descriptor, deserializer: JSONMessage<Request>(),
            serializer: JSONMessage<Response>()
        ) { request, context in
            guard try isAllowed(context) else {
                throw GD2Error(
                    .notAllowed, "this user is not allowed to call \(context.descriptor)")
            }
            let response = try await handle(ServerRequest(stream: request).message)
            return StreamingServerResponse(single: ServerResponse(message: response))
        }
    }
}

private struct JSONMessage<Message: Codable & Sendable>: MessageSerializer, MessageDeserializer {
    func serialize<Bytes: GRPCContiguousBytes>(_ message: Message) throws -> Bytes {
        Bytes(try JSONEncoder().encode(message))
    }

    func deserialize<Bytes: GRPCContiguousBytes>(_ bytes: Bytes) throws -> Message {
        try JSONDecoder().decode(Message.self, from: bytes.withUnsafeBytes { Data($0) })
    }
}
