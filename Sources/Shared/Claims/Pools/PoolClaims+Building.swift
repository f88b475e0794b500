import RESTAPI

extension PoolClaims {
    /// Takes the size of the source, if any. Returns the entry's size and the owner of its
    /// directory.
    typealias Plan = (UInt64?) async throws -> (bytes: UInt64, parameters: ClaimParameters?)

    /// Returns the complete entry for `name`, and creates or finishes it first if necessary.
    func build(
        _ name: String, from origin: ClaimOrigin?, in area: EntryID.Area, of pool: VolumeInfo,
        plan: Plan
    ) async throws -> Entry {
        let key = try owner.key(name)
        let mark = ClaimMark(
            owner: owner.name, name: name, origin: origin?.description,
            created: nowSeconds)
        var entry = try await with(area, of: pool) { try $0.entry(key: key) }
        if let old = entry, old.phase == .deleted, old.mark.owner == owner.name {
            // A missing link is not a reason to delete files, unless they are an unfinished copy.
            let hasFiles = try await with(area, of: pool) { try $0.data(old.id) != nil }
            if !hasFiles || (old.bytes == 0 && old.mark.origin != nil) {
                try await remove(old.id, in: area, of: pool)
                entry = nil
            }
        }
        if let entry, try Self.isComplete(entry, for: mark) { return entry }
        do {
            var source: Source?
            if let origin { source = try await self.source(origin) }
            let (bytes, parameters) = try await plan(source?.entry.bytes)
            let reserved = try await with(area, of: pool) { try $0.reserve(key, mark) }
            if try Self.isComplete(reserved, for: mark) { return reserved }
            entry = reserved
            if let source {
                try await fill(reserved.id, in: area, of: pool, from: source)
            } else {
                try await with(area, of: pool) {
                    try $0.makeEmptyData(reserved.id, uid: parameters?.uid, gid: parameters?.gid)
                }
            }
            try await complete(reserved.id, in: area, of: pool, bytes: bytes)
            return Entry(id: reserved.id, mark: reserved.mark, phase: .ready, bytes: bytes)
        } catch  where ClaimError(error).isFinal {
            guard let entry else { throw error }
            // As with a whole volume, only a copy is rolled back.
            guard origin != nil, (try? await remove(entry.id, in: area, of: pool)) != nil else {
                throw ClaimError(.unavailable, "cannot finish creating \(name): \(error)")
            }
            throw error
        }
    }

    /// Throws if the entry belongs to another request.
    static func isComplete(_ entry: Entry, for mark: ClaimMark) throws -> Bool {
        var expected = mark
        expected.created = entry.mark.created
        guard entry.mark == expected else {
            throw ClaimError(
                .exists,
                "cannot create \(mark.name): its directory name, \(entry.id.key), is already "
                    + "used by another volume or snapshot; choose another name")
        }
        guard entry.phase != .deleted else {
            throw ClaimError(
                .busy,
                "cannot create \(mark.name): "
                    + "an earlier volume or snapshot with this name is still being deleted; "
                    + "repeat the deletion, then try again"
            )
        }
        return entry.phase == .ready
    }

    private struct Source {
        var origin: ClaimOrigin
        var area: EntryID.Area
        var pool: VolumeInfo
        var entry: Entry
    }

    private func source(_ origin: ClaimOrigin) async throws -> Source {
        let (id, area): (EntryID, EntryID.Area) =
            switch origin {
            case .claim(.directory(let id)): (id, .claims)
            case .snapshot(.copy(let id)): (id, .snapshots)
            case .claim(.existing): throw origin.missing
            case .claim(.volume), .snapshot(.snapshot):
                throw ClaimError(
                    .invalid,
                    "cannot copy \(origin) into a directory of a shared volume, because the "
                        + "source is a whole GlusterFS volume or its snapshot; omit the pool "
                        + "parameter to create a separate volume")
            }
        guard let (pool, entry) = try await ready(id, in: area) else { throw origin.missing }
        // Half of the replicas may be stale, and no heal would add the missing files to a copy.
        try await with(area, of: pool, needs: .majority) { _ in }
        return Source(origin: origin, area: area, pool: pool, entry: entry)
    }

    private func fill(
        _ id: EntryID, in area: EntryID.Area, of pool: VolumeInfo, from source: Source
    )
        async throws
    {
        if try await with(area, of: pool, { try $0.data(id) != nil }) { return }
        let copy = try await whileListable(source.pool) {
            try await mounter.withRoot(of: mountSource(source.pool)) { root in
                try await with(area, of: pool, isLong: true) {
                    guard let data = try root.descendant(source.entry.id.dataPath(in: source.area))
                    else { throw source.origin.missing }
                    return try $0.copy(data, into: id)
                }
            }
        }
        // Files are missing from the copy if this client lost a set or a deletion began meanwhile.
        _ = try await self.source(source.origin)
        try await with(area, of: pool) { try $0.adopt(copy, as: id) }
    }
}
