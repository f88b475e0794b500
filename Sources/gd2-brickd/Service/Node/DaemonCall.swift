import Feature
import GD2Error
import GlusterModel
import GlusterRPC

/// A request to a local GlusterFS process on its Unix socket. The response may never arrive (for
/// example from a scrubber that is waiting for a dead brick), so every call has a deadline.
struct DaemonCall: Sendable {
    var socket: String
    var operation: UInt32
    var name: String
    var input: [String: String]
    var timeoutSeconds = Limits.daemonSeconds

    func run() async throws(GD2Error) -> [String: String] {
        let procedure = GlusterProcedure(
            program: BrickOperation.program, version: BrickOperation.version, number: operation)
        let body = BrickOperation.request(
            number: operation, name: name, input: GlusterDict(texts: input))
        let call = SocketCall(socket: socket, procedure: procedure, timeoutSeconds: timeoutSeconds)
        let replies = try await call.replies([body])
        return try Self.texts(of: replies[0])
    }

    static func texts(of reply: Message.Reply) throws(GD2Error) -> [String: String] {
        switch reply {
        case .failed:
            throw GD2Error(.unavailable, "the GlusterFS process is still starting; try again")
        case .success(let body):
            guard let answer = try? BrickOperation.answer(body) else {
                throw GD2Error(.internal, "the GlusterFS process did not recognize the request")
            }
            guard answer.result == 0 else {
                // A self-heal daemon gives a reason for each brick (afr-self-heald.c, `afr_xl_op`).
                if answer.values.texts.values.contains("Brick is not connected") {
                    throw GD2Error(
                        .conflict,
                        "the self-heal daemon is not connected to every brick; "
                            + "try again when all bricks are online"
                    )
                }
                throw GD2Error(
                    .conflict,
                    answer.error.isEmpty ? "the request failed with no error message" : answer.error
                )
            }
            return answer.values.texts
        }
    }
}

extension DaemonCall {
    /// Values of `gd_brick_procnum` (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    static let terminate: UInt32 = 1
    static let translatorInfo: UInt32 = 2
    static let status: UInt32 = 4
    static let attach: UInt32 = 12

    /// Returns the clients of a brick (server.c, `server_priv_to_dict`). Throws `internal` if the
    /// process has no such brick.
    static func clients(of brick: BrickPath, at socket: String) async throws(GD2Error) -> [(
        host: String, opVersion: Int
    )] {
        let call = DaemonCall(
            socket: socket, operation: status, name: "",
            input: ["cmd": "2", "brick-name": "\(brick)"])
        let values: [String: String]
        do { values = try await call.run() } catch {
            // The call fails if the brick has no clients.
            guard error.code == .conflict else { throw error }
            return []
        }
        return values.filter { $0.key.hasSuffix(".hostname") }.map { key, address in
            let opVersion = values[key.dropLast("hostname".count) + "opversion"].flatMap { Int($0) }
            return (
                String(address[..<(address.lastIndex(of: ":") ?? address.endIndex)]), opVersion ?? 0
            )
        }
    }
}
