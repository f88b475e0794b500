public import GD2Error
import GRPCCore
import LocalGRPC

/// A node's response to a feature's query or action.
public enum CallReply: Hashable, Sendable {
    /// JSON.
    case answer([UInt8])
    /// The named program on the node is too old to support the call.
    case unknown(program: String)
}

extension BrickClient {
    /// Calls this node. `argument` is JSON.
    public func ask(
        _ query: String, _ argument: [UInt8], timeout: Duration
    ) async throws(GD2Error) -> CallReply {
        let reply = try await calling { () async throws -> Gd2_Brick_V1_AskReply? in
            do {
                return try await daemon.ask(
                    Gd2_Brick_V1_AskRequest(query, argument),
                    options: LocalClient.options(timeout: timeout, wait: true))
            } catch let error as RPCError where error.code == .unimplemented { return nil }
        }
        guard let reply else { return .unknown(program: "gd2-brickd") }
        return try CallReply(reply)
    }
}

extension BrickRelay {
    /// Calls the remote node. `argument` is JSON.
    public func ask(
        _ query: String, _ argument: [UInt8], timeout: Duration
    ) async throws(GD2Error) -> CallReply {
        let reply: Gd2_Brick_V1_AskReply
        do {
            reply = try await ask(
                BrickMethod.ask, Gd2_Brick_V1_AskRequest(query, argument), timeout)
        } catch  where error.code == .notAllowed {
            // A gd2-store that predates `Ask` refuses to relay it.
            return .unknown(program: error.fields[BrickMethod.olderProgramField] ?? "gd2-store")
        }
        return try CallReply(reply)
    }
}

extension CallReply {
    init(_ wire: Gd2_Brick_V1_AskReply) throws(GD2Error) {
        if wire.unknown {
            self = .unknown(program: "gd2-brickd")
        } else if !wire.error.isEmpty {
            throw GD2Error(
                ErrorCode(rawValue: wire.code) ?? .internal, wire.error, fields: wire.fields)
        } else {
            self = .answer(Array(wire.answer))
        }
    }
}
