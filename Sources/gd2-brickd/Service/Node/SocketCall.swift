import Feature
import GD2Error
import Glibc
import GlusterRPC
import HostSystem
import NIOPosix

/// Calls one procedure on the Unix socket of a GlusterFS process.
struct SocketCall: Sendable {
    var socket: String
    var procedure: GlusterProcedure
    var timeoutSeconds = Limits.daemonSeconds

    /// Returns the responses in the order of `bodies`; a rejected call has an empty response.
    /// Throws if all calls are rejected.
    func run(_ bodies: [[UInt8]]) async throws(GD2Error) -> [[UInt8]] {
        let answers = try await replies(bodies).map { reply -> [UInt8]? in
            if case .success(let body) = reply { Array(body) } else { nil }
        }
        guard answers.isEmpty || answers.contains(where: { $0 != nil }) else {
            throw GD2Error(.unavailable, "the process is still starting; try again")
        }
        return answers.map { $0 ?? [] }
    }

    func replies(_ bodies: [[UInt8]]) async throws(GD2Error) -> [Message.Reply] {
        let answer: Result<[Message.Reply], GD2Error>?
        do {
            answer = try await NIOThreadPool.singleton.runIfActive {
                Result { () throws(GD2Error) in try ask(bodies) }
            }
        } catch { throw GD2Error(.unavailable, "gd2-brickd is stopping: \(error)") }
        guard let answer else { throw GD2Error(.unavailable, "gd2-brickd is stopping") }
        return try answer.get()
    }

    private func ask(_ bodies: [[UInt8]]) throws(GD2Error) -> [Message.Reply] {
        guard let descriptor = connection() else {
            throw GD2Error(.unavailable, "the process is not running")
        }
        defer { close(descriptor) }
        var found: [Message.Reply] = []
        // Send the calls in batches. Too many at once could fill the socket in both directions.
        for start in stride(from: 0, to: bodies.count, by: Limits.callsAtOnce) {
            let part = bodies[start..<min(start + Limits.callsAtOnce, bodies.count)]
            for (number, body) in part.enumerated() {
                try send(body, xid: UInt32(number + 1), to: descriptor)
            }
            found += try replies(part.count, from: descriptor)
        }
        return found
    }

    private func send(_ body: [UInt8], xid: UInt32, to descriptor: Int32) throws(GD2Error) {
        let header = CallHeader(
            xid: xid, program: procedure.program, version: procedure.version,
            procedure: procedure.number)
        let record = RecordDecoder.encode(callRecord(header, body: body))
        let sent = logged(
            "send", socket, Glibc.send(descriptor, record, record.count, Int32(MSG_NOSIGNAL)),
            expecting: [EPIPE, ECONNRESET])
        guard sent == record.count else {
            throw GD2Error(.unavailable, "the process is not accepting requests")
        }
    }

    private func connection() -> Int32? {
        let descriptor = Glibc.socket(
            AF_UNIX, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else {
            logFailure(of: "socket", self.socket)
            return nil
        }
        var limit = timeval(tv_sec: timeoutSeconds, tv_usec: 0)
        let size = socklen_t(MemoryLayout<timeval>.size)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &limit, size)
        setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &limit, size)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        let path = Array(self.socket.utf8)
        let isShort = withUnsafeMutableBytes(of: &address.sun_path) { bytes in
            guard path.count < bytes.count else { return false }
            bytes.copyBytes(from: path)
            return true
        }
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard isShort, result == 0 else {
            if !isShort { errno = ENAMETOOLONG }
            logFailure(of: "connect", self.socket, expecting: [ECONNREFUSED])
            close(descriptor)
            return nil
        }
        return descriptor
    }

    /// Returns the replies in call order. Each call's xid is its sequence number.
    private func replies(_ count: Int, from descriptor: Int32) throws(GD2Error) -> [Message.Reply] {
        var found: [UInt32: Message.Reply] = [:]
        var decoder = RecordDecoder(limit: Limits.daemonAnswerBytes)
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        let deadline = ContinuousClock.now + .seconds(timeoutSeconds)
        while found.count < count, ContinuousClock.now < deadline {
            let bytes = recv(descriptor, &buffer, buffer.count, 0)
            if bytes < 0 { logFailure(of: "recv", socket, expecting: [EAGAIN, ECONNRESET]) }
            guard bytes > 0 else { break }
            guard let records = try? decoder.add(buffer.prefix(bytes)) else { break }
            for record in records {
                if case .reply(let xid, let reply)? = try? Message(record) { found[xid] = reply }
            }
        }
        let ordered = (0..<count).compactMap { found[UInt32($0 + 1)] }
        guard ordered.count == count else {
            throw GD2Error(
                .timedOut,
                "the process listening on \(socket) did not respond within \(timeoutSeconds) s")
        }
        return ordered
    }
}
