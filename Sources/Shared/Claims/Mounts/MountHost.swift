/// The kernel's mounts and GlusterFS's clients.
package protocol MountHost: Sendable {
    /// The namespace of the plugins' extended attributes, which containers cannot change.
    var attributePrefix: String { get }
    /// Starts a client, and returns once it has mounted the volume.
    func start(_ client: MountClient) async throws
    /// Returns false if the client has exited. Unlike a call into the mount, this distinguishes a
    /// dead client from offline bricks.
    func isRunning(_ client: MountClient) throws -> Bool

    // These calls block.
    func table() throws -> MountTable
    /// Opens a mount point. Throws if no volume is mounted there.
    func open(_ point: String, label: String) throws -> Directory
    /// Mounts `directory` at `target` with `flags`. `scratch` is a path for temporary use.
    func bind(_ directory: Directory, at target: String, flags: Set<String>, scratch: String) throws
    /// Mounts the file system at `point` at `target` too, without a request to its client.
    func duplicate(_ point: String, at target: String) throws
    /// Whether the mount at `point` can be the source of a bind mount.
    func canBind(_ point: String, scratch: String) throws -> Bool
    /// Detaches the topmost mount at `point`. Does nothing if there is none.
    func unmount(_ point: String) throws
}

/// A GlusterFS client process, which mounts the root of a volume.
package struct MountClient: Hashable, Sendable {
    package let source: MountSource
    /// The mount point. It is never reused, because an old client may still be exiting.
    package let point: String
    let logFile: String

    var pidFile: String { point + ".pid" }
    var recordFile: String { point + ".json" }
    var scratch: String { point + ".bind" }
    /// A second mount of the root, which identifies the client's bind mounts after it has died. On
    /// SIGTERM, a client unmounts `point` (glusterfsd.c, `cleanup_and_exit`). A recorded device
    /// number would not do, because the kernel reuses the number.
    var anchor: String { point + Self.anchorSuffix }

    static let anchorSuffix = ".anchor"
}
