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

    /// Whether a brick that requires TLS accepts connections on the local `port`. A full handshake
    /// would need a client certificate, so this sends an empty ClientHello and expects an alert in
    /// response (RFC 8446, sections 5.1 and 6.2).
    static func servesTLS(port: Int) async -> Bool {
        let (handshake, alert): (UInt8, UInt8) = (22, 21)
        let emptyHello: [UInt8] = [handshake, 3, 1, 0, 4, 1, 0, 0, 0]
        let type = try? await NIOThreadPool.singleton.runIfActive {
            exchange(emptyHello, port) { descriptor -> UInt8? in
                var type: UInt8 = 0
                return recv(descriptor, &type, 1, 0) == 1 ? type : nil
            }
        }
        return type == alert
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
        let header = CallHeader(
            xid: 1, program: Programs.handshake, version: Programs.Handshake.version,
            procedure: Programs.Handshake.setVolume)
        return exchange(RecordDecoder.encode(callRecord(header, body: query)), port, read: reply)
    }

    private static func exchange<Response>(
        _ record: [UInt8], _ port: Int, read: (Int32) -> Response?
    ) -> Response? {
        guard let descriptor = PortReservation.connection(to: port) else { return nil }
        defer { close(descriptor) }
        var limit = timeval(tv_sec: Limits.probeSeconds, tv_usec: 0)
        setsockopt(
            descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        guard send(descriptor, record, record.count, Int32(MSG_NOSIGNAL)) == record.count
        else { return nil }
        return read(descriptor)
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
