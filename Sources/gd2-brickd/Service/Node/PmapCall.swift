import Feature
import GD2Error
import GlusterModel
import GlusterXDR
import SunRPC

/// Calls gd2-pmap on root's socket, as a GlusterFS process would.
struct PmapCall: Sendable {
    let socket: String

    /// With the credentials that every brick accepts. Nil: there is none, or no answer.
    func volfile(_ id: String) async -> String? {
        let answer = try? await handshake(Programs.Handshake.getSpec, GetSpecRequest.question(id))
        return answer.flatMap { try? GetSpecReply.text(of: $0[...]) }
    }

    func dumpClient(of volume: VolumeName, at host: String, pid: Int) async throws(GD2Error) -> Int
    {
        let request = EventNotification.request(
            EventNotification.dumpClient, ["volume": "\(volume)", "host": host, "pid": "\(pid)"])
        return Int(
            EventNotification.result(
                of: try await handshake(Programs.Handshake.eventNotify, request)) ?? 0)
    }

    private func handshake(_ number: UInt32, _ body: [UInt8]) async throws(GD2Error) -> [UInt8] {
        let procedure = GlusterProcedure(
            program: Programs.handshake, version: Programs.Handshake.version, number: number)
        return try await SocketCall(socket: socket, procedure: procedure).run([body])[0]
    }
}
