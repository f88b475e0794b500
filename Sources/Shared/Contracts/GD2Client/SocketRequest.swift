import AsyncHTTPClient
import Dispatch
import Glibc
import NIOCore
import NIOHTTP1

/// An HTTP request that gets its own thread and its own connection to a Unix socket. Starting
/// AsyncHTTPClient instead takes a third of a command's CPU time (docs/internals/build.md).
struct SocketRequest: Sendable {
    private let socketPath: String
    private let bytes: [UInt8]

    private static let readBytes = 64 << 10
    /// The punctuation that a path and a query may contain (RFC 3986, sections 3.3 and 3.4).
    private static let punctuation = Array("-._~!$&'()*+,;=:@/?%".utf8)

    /// Returns nil if the path would need escaping or a header is not printable ASCII.
    init?(socketPath: String, method: String, path: String, headers: HTTPHeaders, body: [UInt8]?) {
        guard path.utf8.allSatisfy(Self.isAllowedInPath) else { return nil }
        var head = "\(method) \(path) HTTP/1.1\r\nHost: localhost\r\n"
        for (name, value) in headers {
            guard value.utf8.allSatisfy({ (0x20..<0x7f).contains($0) }) else { return nil }
            head += "\(name): \(value)\r\n"
        }
        if body != nil || method != "GET" { head += "Content-Length: \(body?.count ?? 0)\r\n" }
        self.socketPath = socketPath
        bytes = Array((head + "\r\n").utf8) + (body ?? [])
    }

    private static func isAllowedInPath(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
            || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) || punctuation.contains(byte)
    }

    /// Throws `IOError` if a system call fails, and `HTTPClientError.deadlineExceeded` on timeout.
    func execute(timeout: Duration, bodyBytes: Int) async throws -> HTTPResponseReader.Response {
        try Task.checkCancellation()
        let deadline = ContinuousClock.now + timeout
        let descriptor = try connected()
        defer { close(descriptor) }
        do {
            return try await withTaskCancellationHandler {
                try await withCheckedThrowingContinuation { continuation in
                    // A serial queue has its own thread, so blocking it delays no task.
                    DispatchQueue(label: "gd2-request").async {
                        continuation.resume(
                            with: Result { try exchange(descriptor, deadline, bodyBytes) })
                    }
                }
            } onCancel: {
                shutdown(descriptor, Int32(SHUT_RDWR))
            }
        } catch {
            try Task.checkCancellation()
            throw error
        }
    }

    /// On a Unix socket, connect(2) completes or fails immediately.
    private func connected() throws -> Int32 {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        guard socketPath.utf8.count < MemoryLayout.size(ofValue: address.sun_path) else {
            throw IOError(errnoCode: ENAMETOOLONG, reason: "connect")
        }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: socketPath.utf8) }
        let type = SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue
        let descriptor = socket(AF_UNIX, Int32(type), 0)
        guard descriptor >= 0 else { throw IOError(errnoCode: errno, reason: "socket") }
        let failure = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size)) == 0 ? 0 : errno
            }
        }
        guard failure == 0 else {
            close(descriptor)
            throw IOError(errnoCode: failure, reason: "connect")
        }
        return descriptor
    }

    private func exchange(
        _ descriptor: Int32, _ deadline: ContinuousClock.Instant, _ bodyBytes: Int
    ) throws -> HTTPResponseReader.Response {
        var unsent = bytes[...]
        var reader = HTTPResponseReader(bodyBytes: bodyBytes) {
            // The server may respond, and close, before it has read the whole request.
            while true {
                let events = unsent.isEmpty ? POLLIN : POLLIN | POLLOUT
                guard try Self.wait(for: events, on: descriptor, until: deadline) == POLLOUT else {
                    if let received = try Self.receive(from: descriptor) { return received }
                    continue
                }
                let (count, failure) = unsent.withUnsafeBytes {
                    (send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)), errno)
                }
                if count >= 0 {
                    unsent = unsent.dropFirst(count)
                } else if failure == EPIPE || failure == ECONNRESET {
                    unsent = []
                } else if failure != EAGAIN, failure != EINTR {
                    throw IOError(errnoCode: failure, reason: "send")
                }
            }
        }
        return try reader.response()
    }

    /// Returns no bytes if the connection has closed, and nil if none have arrived yet.
    private static func receive(from descriptor: Int32) throws -> [UInt8]? {
        var failure: Int32 = 0
        let received = [UInt8](unsafeUninitializedCapacity: readBytes) { buffer, initialized in
            let count = recv(descriptor, buffer.baseAddress, readBytes, 0)
            if count < 0 { failure = errno }
            initialized = max(0, count)
        }
        if failure == EAGAIN || failure == EINTR { return nil }
        guard failure == 0 else { throw IOError(errnoCode: failure, reason: "recv") }
        return received
    }

    /// Returns the events of poll(2) that have occurred.
    private static func wait(
        for events: Int32, on descriptor: Int32, until deadline: ContinuousClock.Instant
    ) throws -> Int32 {
        while true {
            let leftMs = ((deadline - .now) / .milliseconds(1)).rounded(.up)
            guard leftMs > 0 else { throw HTTPClientError.deadlineExceeded }
            var waiting = pollfd(fd: descriptor, events: Int16(events), revents: 0)
            let count = poll(&waiting, 1, Int32(min(leftMs, Double(Int32.max))))
            if count > 0 { return Int32(waiting.revents) }
            if count < 0, errno != EINTR { throw IOError(errnoCode: errno, reason: "poll") }
        }
    }
}
