import Glibc
import HelperProgram
import Logging
import NIOCore
import NIOPosix
import TemporaryFolder
import TestTiming
import Testing

@testable import PmapService

@Suite struct TLSTunnelTests {
    private static func run(_ program: String, _ arguments: [String]) async throws -> [UInt8] {
        let helper = HelperProgram(
            path: program, environment: [:], time: .seconds(60), outputBytes: 32 << 20)
        return try await helper.run(arguments, errors: .combined).output
    }

    /// Creates a self-signed certificate that is also the CA.
    private static func makeCertificates(_ directory: String) async throws {
        _ = try await run(
            "/usr/bin/openssl",
            [
                "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                "-subj", "/CN=h1", "-keyout", directory + "/glusterfs.key", "-out",
                directory + "/glusterfs.pem",
            ])
        _ = try await run("/bin/cp", [directory + "/glusterfs.pem", directory + "/glusterfs.ca"])
    }

    @Test func theErrorNamesAMissingOrInvalidFile() async throws {
        try await TemporaryFolder.with { directory in
            #expect(try GlusterCertificates.load(from: directory) == nil)
            try await Self.makeCertificates(directory)
            #expect(try GlusterCertificates.load(from: directory) != nil)
            // The systemd unit substitutes "-" for a missing file.
            for (text, reason) in [
                ("-", "TLS files are missing or empty: glusterfs.key"),
                ("no key", "glusterfs.key:"),
            ] {
                let file = try #require(fopen(directory + "/glusterfs.key", "w"))
                fputs(text, file)
                fclose(file)
                let fault = #expect(throws: GlusterCertificates.Fault.self) {
                    try GlusterCertificates.load(from: directory)
                }
                #expect(fault?.description.hasPrefix(reason) == true)
            }
        }
    }

    /// The writer closes its end immediately, which must not truncate the response.
    @Test func aLongResponseIsNotTruncated() async throws {
        let body = [UInt8](repeating: UInt8(ascii: "x"), count: 8 << 20)
        try await TemporaryFolder.with { directory in
            try await Self.makeCertificates(directory)
            let certificates = try #require(try GlusterCertificates.load(from: directory))
            let log = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let tunnel = TLSTunnel(
                certificates: certificates, timeout: .seconds(60),
                server: RPCServer(
                    dispatcher: RPCDispatcher(programs: []), log: log, didClose: { _ in }),
                toREST: { descriptor in
                    NIOThreadPool.singleton.submit { _ in Self.answer(body, descriptor) }
                }, refused: RefusedClients(log: log))
            let (listener, port) = try Self.listen()
            defer { close(listener) }
            async let answer = Self.run(
                "/usr/bin/curl", ["-sk", "--no-alpn", "https://127.0.0.1:\(port)/"])
            let client = try await Self.accepted(listener)
            let peer = RPCPeer(description: "127.0.0.1:1", isTrusted: false, pid: nil)
            await tunnel.serve(descriptor: client, peer: peer)
            #expect(try await answer == body)
        }
    }

    private static func answer(_ body: [UInt8], _ descriptor: Int32) {
        let head = "HTTP/1.1 200 OK\r\nContent-Length: \(body.count)\r\n\r\n"
        var rest = (Array(head.utf8) + body)[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            guard count > 0 else { break }
            rest = rest.dropFirst(count)
        }
        close(descriptor)
    }

    private static func accepted(_ listener: Int32) async throws -> Int32 {
        var client: Int32 = -1
        try await until {
            client = accept(listener, nil, nil)
            return client >= 0 || errno != EAGAIN
        }
        try #require(client >= 0)
        return client
    }

    private static func listen() throws -> (descriptor: Int32, port: UInt16) {
        let descriptor = socket(
            AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_NONBLOCK.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let result = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, size) | Glibc.listen(descriptor, 1)
                    | getsockname(descriptor, $0, &size)
            }
        }
        try #require(result == 0)
        return (descriptor, UInt16(bigEndian: address.sin_port))
    }

    @Test func refusalLoggingIsRateLimited() {
        let refused = RefusedClients(log: Logger(label: "test"))
        let now = ContinuousClock.now
        #expect(refused.isNotable("10.0.0.1", "a", at: now))
        #expect(!refused.isNotable("10.0.0.1", "a", at: now + .seconds(3)))
        #expect(refused.isNotable("10.0.0.1", "b", at: now + .seconds(3)))
        #expect(refused.isNotable("10.0.0.2", "a", at: now + .seconds(3)))
        #expect(refused.isNotable("10.0.0.1", "a", at: now + Limits.refusalLogEvery))
    }
}
