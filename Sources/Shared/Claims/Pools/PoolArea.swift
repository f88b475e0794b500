import Glibc

/// The claims or the snapshots in a pool. Every call blocks.
///
///     KEY -> KEY.NONCE     reserves the name
///     KEY.NONCE/live       exists until a deletion begins
///     KEY.NONCE/mark       the ``ClaimMark``
///     KEY.NONCE/data/      the files; containers see only this directory
///     KEY.NONCE/size       the size in bytes; exists once the entry is complete
///
/// Entries are built in this order. The records are symbolic links, because one call creates a link
/// with its content, and fails if it exists. Several hosts can therefore work without a lock.
/// The links are spread over the sets, so a missing one means something only with a ``PoolReach``.
struct PoolArea: Sendable {
    struct Entry: Sendable {
        var id: EntryID
        var mark: ClaimMark
        var phase: Claim.Phase
        /// 0 until the entry is complete.
        var bytes: UInt64
    }

    let pool: String
    let area: EntryID.Area
    let root: Directory
    private let interruptions: (any Interruptions)?

    static let live = "live".bytes
    private static let mark = "mark".bytes
    static let data = "data".bytes
    private static let size = "size".bytes

    init(_ area: EntryID.Area, of pool: String, root: Directory, _ steps: (any Interruptions)?) {
        (self.pool, self.area, self.root, interruptions) = (pool, area, root, steps)
    }

    func entry(_ id: EntryID) throws -> Entry? {
        guard let directory = try directory(id) else { return nil }
        var found = try directory.link(Self.mark)?.text
        if found == nil {
            // The mark is written before the files and removed after them.
            let hasFiles = try directory.child(Self.data) != nil
            found = try directory.link(Self.mark)?.text
            if found == nil, hasFiles {
                throw ClaimError(
                    .unavailable,
                    "\(directory.label) has files, but its symbolic link \"mark\" is missing; "
                        + "if a brick was lost, move the directory out of /\(area.rawValue)")
            }
        }
        guard let text = found else { return nil }
        guard let mark = ClaimMark.decoded(text) else {
            throw ClaimError(
                .refused,
                "the volume plugin's metadata in \(directory.label) is corrupt (the symbolic "
                    + "link \"mark\" has an invalid target)")
        }
        let bytes = try directory.record(Self.size).flatMap { UInt64($0) }
        let phase: Claim.Phase =
            try directory.record(Self.live) == nil ? .deleted : bytes == nil ? .creating : .ready
        return Entry(id: id, mark: mark, phase: phase, bytes: bytes ?? 0)
    }

    func entry(key: String) throws -> Entry? { try reserved(key).flatMap(entry) }

    func entries(prefix: String) throws -> [Entry] {
        try ids(prefix: prefix).compactMap { try entry($0) }
    }

    func ids(prefix: String) throws -> [EntryID] {
        try (top()?.names() ?? []).map(\.text).filter { $0.hasPrefix(prefix) }
            .compactMap { id(ofDirectory: $0) }
    }

    /// Returns the entry with this key, which is created with `mark` if it does not exist.
    func reserve(_ key: String, _ mark: ClaimMark) throws -> Entry {
        let top = try step { try root.makeChild(area.rawValue.bytes, mode: 0o711) }
        try step { try top.makeLink(key.bytes, to: "\(key).\(String.nonce())".bytes) }
        guard let id = try reserved(key) else { throw Self.changed(key) }
        if let entry = try entry(id) { return entry }
        let directory = try step { try top.makeChild(id.directoryName.bytes, mode: 0o711) }
        try step { try directory.makeLink(Self.live, to: "yes".bytes) }
        try step { try directory.makeLink(Self.mark, to: mark.encoded().bytes) }
        guard let entry = try entry(id) else { throw Self.changed(key) }
        return entry
    }

    /// Returns nil until the entry has all its files.
    func data(_ id: EntryID) throws -> Directory? { try directory(id)?.child(Self.data) }

    func makeEmptyData(_ id: EntryID, uid: UInt32?, gid: UInt32?) throws {
        let data = try step { try existing(id).makeChild(Self.data, mode: 0o755) }
        // Another host may have finished the entry, and a container may have changed the owner.
        guard try entry(id)?.phase == .creating else { return }
        try step { try data.prepare(uid: uid, gid: gid) }
    }

    /// Copies `source` into a new directory, and returns its name for ``adopt(_:as:)``.
    func copy(_ source: Directory, into id: EntryID) throws -> [UInt8] {
        let directory = try existing(id)
        for name in try directory.names() where name.text.hasPrefix("copy.") {
            // After the rename, a process that is still copying cannot adopt what is left.
            let junk = "copy.\(String.nonce())".bytes
            try step { try directory.rename(name, to: junk, in: directory) }
            try step { try directory.removeTree(junk) }
        }
        let name = "copy.\(String.nonce())".bytes
        let target = try step { try directory.makeChild(name, mode: 0o700) }
        try step { try TreeCopy.copy(source, to: target) }
        return name
    }

    func adopt(_ copy: [UInt8], as id: EntryID) throws {
        let directory = try existing(id)
        try step { try directory.rename(copy, to: Self.data, in: directory) }
    }

    /// Records the size, which completes the entry.
    func setSize(of id: EntryID, to bytes: UInt64) throws {
        let (directory, temporary) = (try existing(id), "size.\(String.nonce())".bytes)
        try step { try directory.makeLink(temporary, to: "\(bytes)".bytes) }
        try step { try directory.rename(temporary, to: Self.size, in: directory) }
    }

    /// Removes the files of an entry whose mark the caller has checked. This needs no free space.
    func removeData(of id: EntryID) throws {
        guard let directory = try directory(id) else { return }
        try step { try directory.removeFile(Self.live) }
        for name in try directory.names() where name != Self.mark {
            let isTree = name == Self.data || name.text.hasPrefix("copy.")
            try step { try isTree ? directory.removeTree(name) : directory.removeFile(name) }
        }
    }

    /// Frees the name, and removes the entry's directory, which fails if it has other files.
    func release(_ id: EntryID) throws {
        guard let top = try top() else { return }
        if try reserved(id.key)?.nonce == id.nonce { try step { try top.removeFile(id.key.bytes) } }
        try step { try directory(id)?.removeFile(Self.live) }
        try step { try directory(id)?.removeFile(Self.mark) }
        try step { try top.removeEmptyChild(id.directoryName.bytes) }
    }

    private func top() throws -> Directory? { try root.child(area.rawValue.bytes) }

    private func directory(_ id: EntryID) throws -> Directory? {
        try top()?.child(id.directoryName.bytes)
    }

    func existing(_ id: EntryID) throws -> Directory {
        guard let directory = try directory(id) else { throw Self.changed(id.key) }
        return directory
    }

    private func reserved(_ key: String) throws -> EntryID? {
        guard let target = try top()?.record(key.bytes) else { return nil }
        guard let id = id(ofDirectory: target), id.key == key else {
            throw ClaimError(
                .exists,
                "\(pool):/\(area.rawValue)/\(key) already exists "
                    + "but was not created by gd2's volume plugin")
        }
        return id
    }

    func id(ofDirectory name: String) -> EntryID? {
        EntryID(
            [pool] + name.split(separator: ".", omittingEmptySubsequences: false).map(String.init))
    }

    func step<Value>(_ change: () throws -> Value) throws -> Value {
        try interruptions?.pass()
        return try change()
    }

    private static func changed(_ key: String) -> ClaimError {
        ClaimError(.unavailable, "\(key) was deleted by another request")
    }
}

extension Directory {
    /// Reads a link. A lookup can miss a link at the moment when it migrates, so a miss is retried.
    func record(_ name: Name) throws -> String? { try (link(name) ?? link(name))?.text }
}

/// Lets a test set what only a real mount reports.
protocol PoolBricks: Sendable {
    func reach(of pool: String) -> PoolReach
    func isNearlyFull(_ pool: String) -> Bool
}

/// Lets a test fail an operation before each of its changes to a pool.
protocol Interruptions: Sendable {
    func pass() throws
}

enum PoolTesting {
    @TaskLocal static var bricks: (any PoolBricks)?
    @TaskLocal static var interruptions: (any Interruptions)?
}
