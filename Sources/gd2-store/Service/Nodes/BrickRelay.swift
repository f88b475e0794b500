import BrickAPI
import FoundationEssentials
import GD2Error
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import StoreAPI
import SwiftProtobuf

/// Relays serialized calls to gd2-brickd: through its socket on this node, and through gd2-store on
/// other nodes.
struct BrickRelay: Sendable {
    let local: LocalClient
    let peers: PeerDirectory
    let connections: NodeConnections

    /// The gd2-brickd methods that other nodes may call.
    private static let methods: Set<String> = [
        "RunStep", "VolumeStatus", BrickMethod.volumeGeneration, BrickMethod.examineBricks,
        BrickMethod.ask,
    ]

    func call(
        _ peer: PeerID, _ method: String, _ message: [UInt8], timeout: Duration
    ) async throws -> [UInt8] {
        guard peer != peers.own else {
            return try await callOwn(method, message, timeout: timeout)
        }
        guard let known = peers.peer(peer) else {
            throw GD2Error(.notFound, "node \(peer) does not exist")
        }
        let request = Gd2_Node_V1_CallBrickRequest.with {
            $0.method = method
            $0.message = Data(message)
            $0.timeoutMs = UInt32(clamping: timeout.milliseconds)
        }
        do {
            return try await connections.call(known, within: timeout) { node, options in
                try await node.callBrick(request, options: options) { answers in
                    var all: [UInt8] = []
                    for try await answer in answers.messages { all += answer.message }
                    return all
                }
            }
        } catch let error as RPCError {
            throw GD2Error(
                error, from: "node \(known.name)", advice: "see glustercli peer status")
        }
    }

    func callOwn(
        _ method: String, _ message: [UInt8], timeout: Duration
    ) async throws -> [UInt8] {
        guard Self.methods.contains(method) else {
            throw GD2Error(
                .notAllowed, "other nodes are not allowed to call gd2-brickd method \(method)")
        }
        let descriptor = MethodDescriptor(
            fullyQualifiedService: "gd2.brick.v1.BrickDaemon", method: method)
        do {
            return try await local.client.unary(
                request: ClientRequest(message: message), descriptor: descriptor,
                serializer: RawBytes(), deserializer: RawBytes(),
                options: LocalClient.options(timeout: timeout, wait: true)
            ) { response in try response.message }
        } catch let error as RPCError where error.code == .unimplemented {
            throw GD2Error(
                .notAllowed, "gd2-brickd on this node is too old to support \(method); upgrade it",
                fields: [BrickMethod.olderProgramField: "gd2-brickd"])
        }
    }
}

/// Passes messages through unchanged.
struct RawBytes: MessageSerializer, MessageDeserializer {
    func serialize<Bytes: GRPCContiguousBytes>(_ message: [UInt8]) throws -> Bytes {
        Bytes(message)
    }

    func deserialize<Bytes: GRPCContiguousBytes>(_ bytes: Bytes) throws -> [UInt8] {
        bytes.withUnsafeBytes { Array($0) }
    }
}
