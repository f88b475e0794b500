import Glibc
import NIOCore
import NIOHPACK
import NIOHTTP2

/// `struct ucred` of `socket(7)`.
private struct KernelCredentials {
    var pid: Int32 = 0
    var uid: UInt32 = .max
    var gid: UInt32 = .max
}

/// Stores a connection's credentials in its pipeline, and forwards all data unchanged.
final class CredentialsHolder: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer
    let credentials: PeerCredentials

    init(_ credentials: PeerCredentials) { self.credentials = credentials }

    /// Reads the peer credentials of `channel` from the kernel and stores them in its pipeline.
    static func install(on channel: any Channel) -> EventLoopFuture<Void> {
        guard let provider = channel as? any SocketOptionProvider else {
            return channel.eventLoop.makeFailedFuture(ChannelError.operationUnsupported)
        }
        let found: EventLoopFuture<KernelCredentials> = provider.unsafeGetSocketOption(
            level: .init(rawValue: SOL_SOCKET), name: .init(rawValue: SO_PEERCRED))
        return found.flatMapThrowing { found in
            let credentials = PeerCredentials(pid: found.pid, uid: found.uid, gid: found.gid)
            try channel.pipeline.syncOperations.addHandler(CredentialsHolder(credentials))
        }
    }
}

/// Overwrites the reserved header with the caller's credentials as reported by the kernel.
final class CredentialsHeader: ChannelInboundHandler {
    typealias InboundIn = HTTP2Frame.FramePayload
    typealias InboundOut = HTTP2Frame.FramePayload

    static let name = "gd2-peer-credentials"
    private let value: String

    init(_ credentials: PeerCredentials) { value = credentials.header }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .headers(var headers) = Self.unwrapInboundIn(data) else {
            context.fireChannelRead(data)
            return
        }
        headers.headers.remove(name: Self.name)
        headers.headers.add(name: Self.name, value: value)
        context.fireChannelRead(Self.wrapInboundOut(.headers(headers)))
    }

    static func install(on stream: any Channel) -> EventLoopFuture<Void> {
        stream.eventLoop.makeCompletedFuture {
            guard let parent = stream.parent else { throw ChannelError.operationUnsupported }
            let holder = try parent.pipeline.syncOperations.handler(
                type: CredentialsHolder.self)
            try stream.pipeline.syncOperations.addHandler(
                CredentialsHeader(holder.credentials), position: .first)
        }
    }
}
