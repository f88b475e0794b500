import GD2Error
import Glibc
import NIOCore
import NIOSSL
import RESTControl
import SwiftASN1
import X509

extension Caller {
    private struct Kernel {
        var pid: Int32 = 0
        var uid: UInt32 = .max
        var gid: UInt32 = .max
    }

    /// Identifies the peer of a Unix socket, with one kernel query per connection. Must run on the
    /// channel's event loop.
    static func local(_ channel: any Channel) async throws -> Caller {
        if let known = try? channel.pipeline.syncOperations.handler(type: Known.self) {
            return known.caller
        }
        let caller = try await ask(channel)
        try channel.pipeline.syncOperations.addHandler(Known(caller))
        return caller
    }

    /// Identifies the peer of a connection that gd2-pmap handed over. Must run on the channel's
    /// event loop.
    static func network(_ channel: any Channel) -> Caller {
        let presented = try? channel.pipeline.syncOperations.nioSSL_peerCertificate()
        let subject = presented.flatMap { try? Certificate(derEncoded: $0.toDERBytes()) }?.subject
        let name = subject?.joined().first { $0.type == .RDNAttributeType.commonName }
        var address = channel.remoteAddress?.ipAddress ?? "?"
        if address.contains(".") { address.trimPrefix("::ffff:") }
        return Caller(origin: .network(address), certified: name.flatMap { String($0.value) })
    }

    /// Caches the caller in the connection's pipeline. It is an outbound handler only because NIO
    /// requires every handler to have a direction.
    private final class Known: ChannelOutboundHandler, RemovableChannelHandler, Sendable {
        typealias OutboundIn = NIOAny

        let caller: Caller

        init(_ caller: Caller) { self.caller = caller }
    }

    /// SO_PEERCRED of socket(7).
    private static func ask(_ channel: any Channel) async throws -> Caller {
        guard let provider = channel as? any SocketOptionProvider else {
            throw GD2Error(.unauthenticated, "cannot identify the calling user")
        }
        let found: Kernel = try await provider.unsafeGetSocketOption(
            level: .init(rawValue: SOL_SOCKET), name: .init(rawValue: SO_PEERCRED)
        ).get()
        return Caller(origin: .local(uid: found.uid, gid: found.gid))
    }
}
