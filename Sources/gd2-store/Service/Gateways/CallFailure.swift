import GRPCCore
import Glibc
import NIOCore
import NIOSSL

/// Turns failed etcd calls into readable messages.
enum CallFailure {
    /// Returns the innermost cause, which is where the transport reports its error.
    static func text(_ error: any Error) -> String {
        guard let error = error as? RPCError else { return "\(error)" }
        guard error.code != .deadlineExceeded else { return "request timed out" }
        switch error.cause {
        case nil: return error.message
        case let cause as RPCError: return text(cause)
        case let cause as IOError: return String(cString: strerror(cause.errnoCode))
        case is NIOSSLError, is BoringSSLError:
            return
                "TLS handshake failed; check that etcd-certificate in gd2-store.toml is set to a "
                + "valid certificate signed by a CA that etcd trusts"
        case let cause?: return "\(cause)"
        }
    }

    /// etcd fails the reads that are waiting when a leader is elected (etcdserver/v3_server.go,
    /// `linearizableReadLoop`), although the route to it works. Only the text identifies the error.
    static func repeatingAfterElection<Value>(
        _ read: () async throws -> Value
    ) async throws -> Value {
        do { return try await read() } catch let error as RPCError
            where error.message == "etcdserver: leader changed"
        {
            return try await read()
        }
    }

    /// If `route` was unreachable, replaces the transport's message with the route's name and the
    /// cause. Other errors are returned unchanged.
    static func named(_ error: any Error, _ route: String) -> any Error {
        if (error as? RuntimeError)?.code == .clientIsStopped {
            return RPCError(
                code: .unavailable,
                message: "\(route): the connection was closed; gd2-store is reconnecting")
        }
        guard let known = error as? RPCError, known.code == .unavailable, known.cause != nil
        else { return error }
        return RPCError(code: .unavailable, message: "\(route): \(text(known))")
    }
}
