import GD2Error
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import RESTControl

/// What a request is made with.
struct RESTSource: RequestContextSource {
    var logger: Logger
    var caller: Caller
}

/// What a route knows of its request.
struct RESTContext: RequestContext {
    typealias Source = RESTSource

    var coreContext: CoreRequestContextStorage
    let caller: Caller
    /// For answers that last: a user's grant by now. Throws once the token is revoked.
    var currentGrant: (@Sendable () async throws -> Grant)?

    init(source: RESTSource) {
        coreContext = CoreRequestContextStorage(source: source)
        caller = source.caller
    }
}

extension Request {
    /// The whole body, which finds room in `share` before it is read.
    func collect(_ share: inout BodyMemoryLease) async throws -> ByteBuffer {
        let tooLarge = GD2Error(
            .tooLarge, "the body is too large: at most \(Limits.bodyBytes) bytes")
        var whole = ByteBuffer()
        // Refused before it is read, where its client says so much.
        let length = headers[.contentLength].flatMap { Int($0) }
        if let length {
            guard length <= Limits.bodyBytes else { throw tooLarge }
            try share.grow(to: length)
            whole.reserveCapacity(length)
        }
        do {
            for try await part in body {
                let bytes = whole.readableBytes + part.readableBytes
                guard bytes <= Limits.bodyBytes else { throw tooLarge }
                try share.grow(to: bytes)
                whole.writeImmutableBuffer(part)
            }
        } catch {
            throw error as? GD2Error
                ?? GD2Error(.invalid, "the request body was incomplete: send it again")
        }
        return whole
    }
}
