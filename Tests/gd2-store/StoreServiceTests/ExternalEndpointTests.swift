import EtcdAPI
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GRPCProtobuf
import GlusterModel
import SwiftProtobuf
import Testing

@testable import StoreService

/// Health checks of an external etcd endpoint.
@Suite struct ExternalEndpointTests {
    /// An etcd with authentication enabled, as seen by a user without the root role.
    private struct Etcd: RegistrableRPCService {
        func registerMethods<Transport: ServerTransport>(with router: inout RPCRouter<Transport>) {
            // Matches etcd 3.6.0 to 3.6.11.
            router.registerHandler(
                forMethod: Etcdserverpb_Maintenance.Method.Status.descriptor,
                deserializer: ProtobufDeserializer<Etcdserverpb_StatusRequest>(),
                serializer: ProtobufSerializer<Etcdserverpb_StatusResponse>()
            ) { _, _ in
                throw RPCError(code: .permissionDenied, message: "etcdserver: permission denied")
            }
            router.registerHandler(
                forMethod: Etcdserverpb_KV.Method.Range.descriptor,
                deserializer: ProtobufDeserializer<Etcdserverpb_RangeRequest>(),
                serializer: ProtobufSerializer<Etcdserverpb_RangeResponse>()
            ) { request, _ in
                var key = ""
                for try await message in request.messages {
                    key = String(decoding: message.key, as: UTF8.self)
                }
                guard key.hasPrefix("/gluster/") else {
                    throw RPCError(code: .permissionDenied, message: "permission denied")
                }
                return StreamingServerResponse(
                    single: .init(message: .with { $0.header.clusterID = 7 }))
            }
        }
    }

    private static func with(
        _ body: @escaping @Sendable (ExternalEndpoint) async throws -> Void
    ) async throws {
        let transport = HTTP2ServerTransport.Posix(
            address: .ipv4(host: "127.0.0.1", port: 0), transportSecurity: .plaintext)
        try await withGRPCServer(transport: transport, services: [Etcd()]) { server in
            let port = try #require(try await server.listeningAddress?.ipv4?.port)
            let url = try #require(EndpointURL("http://127.0.0.1:\(port)"))
            let endpoint = try ExternalEndpoint(url, EndpointTLS(StoreConfiguration()))
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await endpoint.connection.run() }
                try await body(endpoint)
                group.cancelAll()
            }
        }
    }

    @Test func usesAnEndpointThatDeniesStatusRequests() async throws {
        try await Self.with { endpoint in
            var reply: Etcdserverpb_RangeResponse?
            while reply == nil {
                try Task.checkCancellation()
                reply = await endpoint.probe(reading: "/gluster/1")
            }
            #expect(reply?.header.clusterID == 7)
            #expect(endpoint.problem == nil)
            #expect(endpoint.last.status?.header.clusterID == 7)
        }
    }

    @Test func doesNotUseAnEndpointThatDeniesReads() async throws {
        try await Self.with { endpoint in
            while endpoint.problem?.contains("permission denied") != true {
                try Task.checkCancellation()
                #expect(await endpoint.probe(reading: "/other") == nil)
            }
        }
    }
}
