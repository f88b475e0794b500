public import Feature
public import GD2Error

/// The driver for ZFS. Every call is limited to one pool. No call passes `-r`, `-R` or `-f` to
/// `destroy` or `rollback`, so ZFS itself refuses to destroy other snapshots or clones.
public struct ZFSPool: Sendable {
    static let program = "/sbin/zfs"
    /// Properties that a clone cannot set, because they are read-only or come from its origin's
    /// encryption root (zfsprops(7)). A new clone must also be mountable.
    private static let fixedProperties: Set = [
        "canmount", "encryption", "keyformat", "keylocation", "pbkdf2iters", "filesystem_count",
        "snapshot_count",
    ]

    public let name: String
    private let node: any NodeTools

    public init(_ name: String, on node: any NodeTools) { (self.name, self.node) = (name, node) }

    // MARK: Queries

    /// Returns the datasets keyed by name. The result is empty if the pool is not imported.
    public func datasets() async throws(GD2Error) -> [String: ZFSDataset] {
        let all = try ZFSDataset.all(in: await list(ZFSDataset.listing))
        return Dictionary(all.map { ($0.name, $0) }) { $1 }
    }

    /// Returns the full names of all snapshots, oldest first.
    public func snapshots() async throws(GD2Error) -> [String] {
        let text = try await list([
            "list", "-H", "-r", "-t", "snapshot", "-o", "name", "-s", "createtxg",
        ])
        return try ZFSDataset.rows(in: text, columns: 1).map { $0[0] }
    }

    /// Returns the full name of a snapshot. A restore can move it to another dataset.
    public func snapshot(named snapshot: String) async throws(GD2Error) -> String? {
        try await snapshots().first { $0.hasSuffix("@\(snapshot)") }
    }

    /// Returns the properties that are set on the dataset itself and that a clone can have.
    public func ownProperties(of dataset: String) async throws(GD2Error) -> [String: String] {
        try await properties("all", of: dataset, ["-s", "local,received"]).filter { key, value in
            // `-p` prints a quota of `none` as 0, which ZFS does not accept as input.
            !Self.fixedProperties.contains(key) && !(key.hasSuffix("quota") && value == "0")
        }
    }

    /// Returns the space used by and available to a dataset and its children, in bytes.
    public func space(of dataset: String) async throws(GD2Error) -> (used: UInt64, free: UInt64) {
        let values = try await properties("used,available", of: dataset)
        guard let used = values["used"].flatMap({ UInt64($0) }),
            let free = values["available"].flatMap({ UInt64($0) })
        else { throw ZFSDataset.invalid("\(values)") }
        return (used, free)
    }

    // MARK: Changes

    /// Creates and mounts a file system for a brick. Also succeeds if it exists.
    public func create(_ leaf: String, in parent: String) async throws(GD2Error) {
        let dataset = "\(parent)/\(leaf)"
        if try await datasets()[dataset] == nil {
            // GlusterFS needs ACLs and many extended attributes. zfs-fuse has neither setting.
            let isOpenZFS = try await properties("all", of: parent)["acltype"] != nil
            let settings = isOpenZFS ? ["acltype": "posixacl", "xattr": "sa"] : [:]
            try await run(["create"] + Self.arguments(settings) + [dataset])
        }
        try await mount(dataset)
    }

    /// Snapshots do not count against this limit.
    public func limit(_ dataset: String, to bytes: UInt64) async throws(GD2Error) {
        try await run(["set", "refquota=\(bytes)", dataset])
    }

    public func takeSnapshot(_ snapshot: String, of dataset: String) async throws(GD2Error) {
        try await run(["snapshot", "\(dataset)@\(snapshot)"])
    }

    /// A clone inherits properties from its parent, not from its origin (zfs-clone(8)).
    public func clone(_ snapshot: String, as dataset: String, _ properties: [String: String])
        async throws(GD2Error)
    {
        try await run(["clone"] + Self.arguments(properties) + [snapshot, dataset])
    }

    /// OpenZFS leaves the dataset's clones mounted (libzfs_iter.c, `zfs_iter_mounted`). zfs-fuse
    /// fails while one is mounted.
    public func rename(_ dataset: String, to newName: String) async throws(GD2Error) {
        try await run(["rename", dataset, newName])
    }

    /// Mounts the dataset now and after a reboot.
    public func mount(_ dataset: String) async throws(GD2Error) {
        if try await datasets()[dataset]?.mountPoint == nil {
            try await run(["set", "canmount=on", dataset])
        }
        if try await datasets()[dataset]?.isMounted != true { try await run(["mount", dataset]) }
    }

    /// Unmounts the dataset. ZFS mounts it again at boot unless ``disable(_:)`` is also called.
    public func unmount(_ dataset: String) async throws(GD2Error) {
        if try await datasets()[dataset]?.isMounted == true { try await run(["unmount", dataset]) }
    }

    public func disable(_ dataset: String) async throws(GD2Error) {
        try await run(["set", "canmount=off", dataset])
    }

    // MARK: Running zfs

    func run(_ arguments: [String]) async throws(GD2Error) {
        try await node.runWhenFree(Self.program, arguments)
    }

    private func list(_ arguments: [String]) async throws(GD2Error) -> String {
        let run = try await node.runOutside(Self.program, arguments + [name], within: Limits.report)
        if run.status == 0 { return run.output }
        if run.errors == "cannot open '\(name)': dataset does not exist" { return "" }
        throw GD2Error(.unavailable, "cannot list ZFS pool \(name): \(run.transcript)")
    }

    private func properties(_ names: String, of dataset: String, _ filter: [String] = [])
        async throws(GD2Error) -> [String: String]
    {
        let text = try await node.runChecked(
            Self.program, ["get", "-H", "-p", "-o", "property,value"] + filter + [names, dataset],
            within: Limits.report
        ).output
        return Dictionary(try ZFSDataset.rows(in: text, columns: 2).map { ($0[0], $0[1]) }) { $1 }
    }

    private static func arguments(_ properties: [String: String]) -> [String] {
        properties.sorted { $0.key < $1.key }.flatMap { ["-o", "\($0.key)=\($0.value)"] }
    }
}
