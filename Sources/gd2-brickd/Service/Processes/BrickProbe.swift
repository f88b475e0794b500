import Glibc
import GlusterModel
import GlusterRPC
import NIOPosix
import Processes

/// Checks whether a brick is serving clients. An open port is not enough: glusterfsd listens for
/// some time before it accepts clients, and closes their connections until then (server.c,
/// server_rpc_notify). The port may also belong to another process.
enum BrickProbe {
    /// Whether `brick` responds to a client handshake on the local `port`.
    static func serves(_ brick: BrickPath, port: Int) async -> Bool {
        let query = SetVolume.query(brick: brick.description)
        return await answer(to: query, port).map { (try? SetVolume.isServing($0)) ?? false }
            ?? false
    }

    /// Whether the brick accepts a client with these credentials.
    static func accepts(
        _ brick: BrickPath, port: Int, credentials: SetVolume.Credentials
    ) async -> Bool {
        let query = SetVolume.query(brick: brick.description, by: credentials)
        return await answer(to: query, port).map { (try? SetVolume.isAccepted($0)) ?? false }
            ?? false
    }

    private static func answer(to query: [UInt8], _ port: Int) async -> ArraySlice<UInt8>? {
        let reply = try? await NIOThreadPool.singleton.runIfActive { ask(query, port) }
        if case .success(let body)? = reply { return body }
        return nil
    }

    private static func ask(_ query: [UInt8], _ port: Int) -> Message.Reply? {
        guard let descriptor = PortReservation.connection(to: port) else { return nil }
        defer { close(descriptor) }
        var limit = timeval(tv_sec: Limits.probeSeconds, tv_usec: 0)
        setsockopt(
            descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        let header = CallHeader(
            xid: 1, program: Programs.handshake, version: Programs.Handshake.version,
            procedure: Programs.Handshake.setVolume)
        let call = callRecord(header, body: query)
        let record = RecordDecoder.encode(call)
        guard send(descriptor, record, record.count, Int32(MSG_NOSIGNAL)) == record.count
        else { return nil }
        return reply(descriptor)
    }

    private static func reply(_ descriptor: Int32) -> Message.Reply? {
        var decoder = RecordDecoder(limit: Limits.probeAnswerBytes)
        var buffer = [UInt8](repeating: 0, count: Limits.probeAnswerBytes)
        while true {
            let count = recv(descriptor, &buffer, buffer.count, 0)
            guard count > 0, let records = try? decoder.add(buffer.prefix(count)) else {
                return nil
            }
            for record in records {
                if case .reply(_, let reply)? = try? Message(record) { return reply }
            }
        }
    }
}
