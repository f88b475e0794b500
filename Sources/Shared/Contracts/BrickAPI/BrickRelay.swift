public import GD2Error
public import GlusterModel
import SwiftProtobuf
public import Transaction

/// The names of methods that gd2-store relays.
public enum BrickMethod {
    public static let volumeGeneration = "VolumeGeneration"
    public static let examineBricks = "ExamineBricks"
    public static let ask = "Ask"
    /// The error field that names the program that is too old to relay a call.
    public static let olderProgramField = "older-program"
}

/// A client for gd2-brickd on another node, reached through a relay of serialized messages.
public struct BrickRelay: Sendable {
    /// Calls a method of brickd.proto by name and returns the serialized response.
    public typealias Call =
        @Sendable (_ method: String, _ message: [UInt8], _ timeout: Duration)
        async throws(GD2Error) -> [UInt8]

    private let call: Call

    public init(call: @escaping Call) { self.call = call }

    /// Runs a step on the node and waits for it to finish.
    public func run(_ command: StepCommand, timeout: Duration) async throws(GD2Error) {
        let reply: Gd2_Brick_V1_RunStepReply = try await ask(
            "RunStep", Gd2_Brick_V1_RunStepRequest(command), timeout)
        try reply.check()
    }

    /// Returns the error for the first directory that cannot become a brick, or an empty list.
    /// Changes nothing.
    public func examine(
        _ bricks: BrickArguments, timeout: Duration
    ) async throws(GD2Error) -> [GD2Error] {
        let reply: Gd2_Brick_V1_RunStepReply = try await ask(
            BrickMethod.examineBricks, Gd2_Brick_V1_ExamineBricksRequest(bricks), timeout)
        return [reply.refusal].compactMap(\.self)
    }

    public func status(
        of volume: VolumeID, timeout: Duration
    ) async throws(GD2Error) -> [BrickState] {
        let reply: Gd2_Brick_V1_VolumeStatusReply = try await ask(
            "VolumeStatus", Gd2_Brick_V1_VolumeStatusRequest.with { $0.volumeID = "\(volume)" },
            timeout)
        return reply.bricks.map(BrickState.init)
    }

    /// Returns the volume's topology generation in that node's view.
    public func generation(
        of volume: VolumeID, timeout: Duration
    ) async throws(GD2Error) -> KnownGeneration {
        let reply: Gd2_Brick_V1_VolumeGenerationReply = try await ask(
            BrickMethod.volumeGeneration,
            Gd2_Brick_V1_VolumeGenerationRequest.with { $0.volumeID = "\(volume)" }, timeout)
        return KnownGeneration(reply)
    }

    func ask<Reply: Message>(
        _ method: String, _ request: some Message, _ timeout: Duration
    ) async throws(GD2Error) -> Reply {
        let message: [UInt8]
        do { message = try request.serializedBytes() } catch {
            throw GD2Error(.internal, "cannot encode the \(method) request: \(error)")
        }
        let answer = try await call(method, message, timeout)
        do { return try Reply(serializedBytes: answer) } catch {
            throw GD2Error(.internal, "cannot decode the \(method) response from gd2-brickd")
        }
    }
}
