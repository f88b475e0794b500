package import NIOCore

/// Reads from the programs of this node that serve HTTP on a Unix socket: plugins, and the metrics
/// of the daemons.
package protocol LocalPrograms: Sendable {
    /// Has no timeout: it waits until its task is cancelled.
    func get(_ path: String, on socket: String) async throws -> (status: Int, body: ByteBuffer)
}
