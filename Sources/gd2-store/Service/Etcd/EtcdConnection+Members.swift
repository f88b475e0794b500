import EtcdAPI
import GRPCCore
import SwiftProtobuf

extension EtcdConnection: RaftEngine {
    private static func options(_ time: Duration) -> CallOptions {
        var options = options
        options.timeout = time
        return options
    }

    func status(within time: Duration) async throws -> Etcdserverpb_StatusResponse {
        try await maintenance.status(.init(), options: Self.options(time))
    }

    func members() async throws -> [Etcdserverpb_Member] {
        try await cluster.memberList(.init(), options: Self.options(Limits.upstreamProbeTime))
            .members
    }

    func addLearner(at url: String) async throws -> UInt64 {
        try await cluster.memberAdd(
            .with {
                $0.peerUrls = [url]
                $0.isLearner = true
            }, options: Self.options(Limits.memberChange)
        ).member.id
    }

    func promote(_ member: UInt64) async throws -> Bool {
        do {
            _ = try await cluster.memberPromote(
                .with { $0.id = member }, options: Self.options(Limits.memberChange))
            return true
        } catch let error as RPCError where error.code == .failedPrecondition {
            return false
        }
    }

    func remove(_ member: UInt64) async throws {
        _ = try await cluster.memberRemove(
            .with { $0.id = member }, options: Self.options(Limits.memberChange))
    }

    func setURL(_ url: String, of member: UInt64) async throws {
        _ = try await cluster.memberUpdate(
            .with {
                $0.id = member
                $0.peerUrls = [url]
            }, options: Self.options(Limits.memberChange))
    }

    func moveLead(to member: UInt64) async throws {
        _ = try await maintenance.moveLeader(
            .with { $0.targetID = member }, options: Self.options(Limits.memberChange))
    }

    func snapshot(_ write: @escaping @Sendable ([UInt8]) throws -> Void) async throws {
        try await maintenance.snapshot(.init(), options: Self.options(Limits.snapshot)) { answer in
            for try await part in answer.messages { try write(Array(part.blob)) }
        }
    }
}
