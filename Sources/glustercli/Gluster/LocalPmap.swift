import Formats
import Glibc
import GlusterRPC

/// Calls gd2-pmap on root's socket, as GlusterFS's CLI calls glusterd. A volfile from this socket
/// contains the volume's credentials, so it must not pass through gd2-rest.
enum LocalPmap {
    private static let path = "/run/glusterd.socket"
    private static let timeoutSeconds = 30
    private static let replyBytesMax = 16 << 20

    static func volfile(_ id: String) throws -> String {
        let header = CallHeader(
            xid: 1, program: Programs.handshake, version: Programs.Handshake.version,
            procedure: Programs.Handshake.getSpec)
        let reply = try call(header, GetSpecRequest.query(id, opVersion: Int(Int32.max)))
        guard let text = try GetSpecReply.text(of: reply) else {
            throw Refusal("cannot get the volfile for \(id); see gluster volume info")
        }
        return text
    }

    static func port(of brick: String) throws -> Int32 {
        let header = CallHeader(
            xid: 1, program: Programs.portmap, version: Programs.Portmap.version,
            procedure: Programs.Portmap.portByBrick)
        var request = XDRWriter()
        request.put(string: brick)
        // `pmap_port_by_brick_rsp` has a result, an errno, a status and the port.
        var reply = XDRReader(try call(header, request.bytes))
        let result = try reply.int32()
        _ = try reply.uint64()
        guard result == 0 else { throw Refusal("brick \(brick) is not online on this node") }
        return try reply.int32()
    }

    private static func call(_ header: CallHeader, _ body: [UInt8]) throws -> ArraySlice<UInt8> {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        guard descriptor >= 0 else { throw failure() }
        defer { close(descriptor) }
        var limit = timeval(tv_sec: timeoutSeconds, tv_usec: 0)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            setsockopt(
                descriptor, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
        }
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: Array(path.utf8)) }
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        let record = RecordDecoder.encode(callRecord(header, body: body))
        guard result == 0,
            send(descriptor, record, record.count, Int32(MSG_NOSIGNAL)) == record.count
        else { throw failure() }
        var decoder = RecordDecoder(limit: replyBytesMax)
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = recv(descriptor, &buffer, buffer.count, 0)
            guard count > 0 else { throw failure(count == 0 ? ECONNRESET : errno) }
            for record in try decoder.add(buffer.prefix(count)) {
                guard case .reply(_, let reply) = try Message(record) else { continue }
                guard case .success(let body) = reply else { throw failure(EPROTO) }
                return body
            }
        }
    }

    private static func failure(_ code: Int32 = errno) -> Refusal {
        Refusal(
            "cannot query the port mapper (gd2-pmap) at \(path): \(String(cString: strerror(code)))"
        )
    }
}
