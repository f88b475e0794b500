import Feature
import GD2Error
import GlusterModel
import GlusterRPC

/// Calls gd2-pmap on root's socket, as a GlusterFS process would.
struct PmapCall: Sendable {
    let socket: String

    /// Fetches a volfile with the trusted credentials that every brick accepts. Returns nil if it
    /// does not exist or gd2-pmap is unreachable.
    func volfile(_ id: String, opVersion: Int = Int(Int32.max)) async -> String? {
        let answer = try? await handshake(
            Programs.Handshake.getSpec, GetSpecRequest.query(id, opVersion: opVersion))
        return answer.flatMap { try? GetSpecReply.text(of: $0[...]) }
    }

    func dumpClient(of volume: VolumeName, at host: String, pid: Int) async throws(GD2Error) -> Int
    {
        let values = ["volume": "\(volume)", "host": host, "pid": "\(pid)"]
        return Int(try await send(EventNotification.dumpClient, values))
    }

    /// Returns nil if gd2-pmap is unreachable or the process is not connected to it.
    func opVersion(of pid: Int32) async -> Int? {
        let result = try? await send(EventNotification.opVersion, ["pid": "\(pid)"])
        return result.flatMap { $0 > 0 ? Int($0) : nil }
    }

    /// Returns nil if gd2-pmap is unreachable or too old.
    func refetch(pid: Int32, volfile: String, of volume: VolumeID, revision: Int64) async
        -> EventNotification.Refetch?
    {
        let values = [
            "pid": "\(pid)", "volfile": volfile, "volume": "\(volume)", "revision": "\(revision)",
        ]
        return try? await .init(rawValue: send(EventNotification.refetch, values))
    }

    /// Returns nil if gd2-pmap is not serving that step of the volume secret yet.
    func secretBlockers(at step: Int) async throws(GD2Error) -> [String]? {
        let reply = try await handshake(
            Programs.Handshake.eventNotify,
            EventNotification.request(EventNotification.secretBlockers, ["step": "\(step)"]))
        guard EventNotification.result(of: reply) == 1,
            let values = try? EventNotification.values(of: reply)
        else { return nil }
        return Array(values.values)
    }

    private func send(_ event: Int32, _ values: [String: String]) async throws(GD2Error) -> Int32 {
        let reply = try await handshake(
            Programs.Handshake.eventNotify, EventNotification.request(event, values))
        return EventNotification.result(of: reply) ?? 0
    }

    private func handshake(_ number: UInt32, _ body: [UInt8]) async throws(GD2Error) -> [UInt8] {
        let procedure = GlusterProcedure(
            program: Programs.handshake, version: Programs.Handshake.version, number: number)
        return try await SocketCall(socket: socket, procedure: procedure).run([body])[0]
    }
}
