import GD2Error
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import RESTControl

/// The values that a request's context is created from.
struct RESTSource: RequestContextSource {
    var logger: Logger
    var caller: Caller
}

/// The per-request context that routes receive.
struct RESTContext: RequestContext {
    typealias Source = RESTSource

    var coreContext: CoreRequestContextStorage
    let caller: Caller
    /// Returns the user's current grant, for long-lived responses. Throws once the token is
    /// revoked.
    var currentGrant: (@Sendable () async throws -> Grant)?

    init(source: RESTSource) {
        coreContext = CoreRequestContextStorage(source: source)
        caller = source.caller
    }
}

extension Request {
    /// Reads the whole body, and reserves its memory in `share` first.
    func collect(_ share: inout BodyMemoryLease) async throws -> ByteBuffer {
        let tooLarge = GD2Error(
            .tooLarge, "the request body is too large: the limit is \(Limits.bodyBytes) bytes")
        var whole = ByteBuffer()
        // If the client declares the length, reject an oversized body without reading it.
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
                ?? GD2Error(.invalid, "the request body was incomplete; send the request again")
        }
        return whole
    }
}
