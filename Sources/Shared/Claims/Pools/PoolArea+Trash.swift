import FoundationEssentials

/// A deleted directory claim.
struct TrashedClaim: Sendable {
    struct Record: Sendable, Codable {
        var mark: ClaimMark
        /// 0 if the claim had no size on record.
        var bytes: UInt64
        /// Unix times.
        var deleted: Int64
        var expires: Int64
    }

    enum State: Sendable {
        case restorable, purging
        /// The files have not arrived yet, or have left.
        case vacant
    }

    var id: EntryID
    var record: Record
    var state: State
}

/// The pool's trash, which older plugins ignore.
///
///     /trash/KEY.NONCE/record      a link with the ``TrashedClaim/Record``; written first
///     /trash/KEY.NONCE/data/       the files
///     /trash/KEY.NONCE/purging/    the files, once their removal has begun
extension PoolArea {
    private static let trashName = "trash".bytes
    private static let record = "record".bytes
    private static let purging = "purging".bytes

    /// Does nothing if the entry has no files. Returns the error if the move needs more space.
    func moveToTrash(_ id: EntryID, _ record: TrashedClaim.Record) throws -> ClaimError? {
        guard try data(id) != nil else { return nil }
        let (directory, text) = (try existing(id), Array(try JSONEncoder().encode(record)))
        do {
            let top = try step { try root.makeChild(Self.trashName, mode: 0o700) }
            if try trashSlot(id)?.child(Self.data) != nil, try data(id) != nil {
                // A backup has brought the claim back. Its earlier files get another handle.
                let aside = "\(id.key).\(String.nonce())".bytes
                try step { try top.rename(id.directoryName.bytes, to: aside, in: top) }
            }
            let slot = try step { try top.makeChild(id.directoryName.bytes, mode: 0o700) }
            // The record of an abandoned deletion would expire too early.
            try step { try slot.removeFile(Self.record) }
            try step { try slot.makeLink(Self.record, to: text) }
            try step { try directory.removeFile(Self.live) }
            try step { try directory.rename(Self.data, to: Self.data, in: slot) }
        } catch  where ClaimError(error).kind == .noSpace {
            return ClaimError(error)
        }
        return nil
    }

    /// Returns the claims of all owners, oldest first.
    func trash() throws -> [TrashedClaim] {
        let names = try root.child(Self.trashName)?.names() ?? []
        return try names.compactMap { try id(ofDirectory: $0.text).flatMap(trashed) }
            .sorted { $0.record.deleted < $1.record.deleted }
    }

    func trashed(_ id: EntryID) throws -> TrashedClaim? {
        guard let slot = try trashSlot(id), let text = try slot.record(Self.record),
            let record = try? JSONDecoder().decode(TrashedClaim.Record.self, from: Data(text.utf8))
        else { return nil }
        var claim = TrashedClaim(id: id, record: record, state: .vacant)
        if try slot.child(Self.data) != nil {
            claim.state = .restorable
        } else if try slot.child(Self.purging) != nil {
            claim.state = .purging
        }
        return claim
    }

    /// Moves the files into an unfinished entry. The plugin's attributes describe the former
    /// claim's mounts and removal, so they are dropped.
    func restore(_ old: EntryID, into new: EntryID, attributePrefix: String) throws {
        guard let slot = try trashSlot(old), let files = try slot.child(Self.data) else {
            throw ClaimError(.unavailable, "\(old.key) has just left the trash")
        }
        for name in try files.attributeNames() where name.hasPrefix(attributePrefix) {
            try step { try files.removeAttribute(name) }
        }
        try step { try slot.rename(Self.data, to: Self.data, in: existing(new)) }
    }

    /// This needs no free space.
    func purge(_ id: EntryID) throws {
        guard let slot = try trashSlot(id) else { return }
        try step { try slot.removeTree(Self.purging) }
        if try slot.child(Self.data) != nil {
            // After the rename, the claim cannot be restored with some of its files missing.
            do {
                try step { try slot.rename(Self.data, to: Self.purging, in: slot) }
            } catch  where ClaimError(error).kind == .noSpace {
                try step { try slot.removeTree(Self.data) }
            }
            try step { try slot.removeTree(Self.purging) }
        }
        try step { try slot.removeFile(Self.record) }
        try step { try root.child(Self.trashName)?.removeEmptyChild(id.directoryName.bytes) }
    }

    private func trashSlot(_ id: EntryID) throws -> Directory? {
        try root.child(Self.trashName)?.child(id.directoryName.bytes)
    }
}
