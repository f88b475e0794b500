import EventLoops
import GlusterModel
import RESTAPI

/// Claims that are directories with a quota in a shared volume, the pool. Their snapshots and
/// clones are copies of their files.
struct PoolClaims: Sendable {
    typealias Entry = PoolArea.Entry

    let api: any VolumeAPI
    let mounter: Mounter
    let owner: ClaimOwner
    let servers: [String]
    let clock: ServiceClock
    let preparations = KeyedGate()
    let fileQueues = KeyedGate()
    let limitQueues = KeyedGate()
    let sweeps = KeyedGate()

    func claim(_ id: EntryID) async throws -> Claim? {
        guard let pool = try await api.volume(id.pool) else { return nil }
        return try await find(id, in: .claims, of: pool).flatMap { claim($0, pool) }
    }

    func claims() async throws -> [Claim] {
        try await collect { pool in
            try await entries(.claims, of: pool).compactMap { claim($0, pool) }
        }
    }

    func create(_ request: ClaimRequest, in name: String) async throws -> Claim {
        let pool = try await prepared(name)
        let entry = try await build(request.name, from: request.origin, in: .claims, of: pool) {
            copiedBytes in
            let size = request.size
            let bytes = try copiedBytes.map(size.choose(atLeast:)) ?? size.chooseForEmptyClaim()
            try await checkFits(bytes, in: pool)
            return (bytes, request.parameters)
        }
        guard request.size.contains(entry.bytes), let claim = claim(entry, pool) else {
            throw ClaimError(
                .exists, "\(request.name) already exists with size \(ByteSize.text(entry.bytes))")
        }
        return claim
    }

    func expand(_ id: EntryID, to size: SizeRange) async throws -> UInt64 {
        guard let (pool, entry) = try await ready(id, in: .claims) else {
            throw ClaimError(.notFound, "volume \(ClaimHandle.directory(id)) does not exist")
        }
        guard entry.bytes < size.least else { return entry.bytes }
        let bytes = try size.choose()
        try await checkFits(bytes, in: pool)
        try await complete(id, in: .claims, of: pool, bytes: bytes)
        return bytes
    }

    func delete(_ id: EntryID, in area: EntryID.Area) async throws {
        guard let pool = try await api.volume(id.pool) else { return }
        try await remove(id, in: area, of: pool)
        // The deletion has succeeded, and the periodic sweep reports a lasting failure.
        if (try? await isNearlyFull(pool)) == true { try? await sweep(pool) }
    }

    /// Moves a claim's files to the trash or deletes a snapshot's, and frees the name.
    func remove(_ id: EntryID, in area: EntryID.Area, of pool: VolumeInfo) async throws {
        if let entry = try await find(id, in: area, of: pool) {
            guard entry.mark.owner == owner.name else {
                throw ClaimError(
                    .refused, "cannot delete \(id.key): it was not created by \(owner.name)")
            }
            let paths = [id.directoryName, id.key].map { "/\(area.rawValue)/\($0)" }
            try await api.requireUnexported(paths, of: pool, toDelete: entry.mark.name)
            if !mayUse(pool) {
                // An older plugin created the entry. Only a pool's users sweep its trash.
                try await api.apply(.setMetadata(id: pool.id, [Self.userKey(owner.name): "yes"]))
            }
            if area == .claims { try await moveToTrash(entry, of: pool) }
            try await with(area, of: pool, isLong: true) { try $0.removeData(of: id) }
            if area == .claims, pool.hasQuota {
                try await limitQueues.run(pool.id, atOnce: Limits.limitsAtOnce) {
                    try await api.applyIfPresent(
                        .removeLimit(id: pool.id, path: "/" + id.dataPath(in: area)))
                }
            }
        }
        try await with(area, of: pool) { try $0.release(id) }
    }

    func createSnapshot(_ name: String, of source: EntryID) async throws -> ClaimSnapshot {
        let origin = ClaimOrigin.claim(.directory(source))
        guard let pool = try await api.volume(source.pool) else { throw origin.missing }
        let entry = try await build(name, from: origin, in: .snapshots, of: pool) { ($0 ?? 0, nil) }
        guard let snapshot = snapshot(entry) else { throw origin.missing }
        return snapshot
    }

    func snapshot(_ id: EntryID) async throws -> ClaimSnapshot? {
        try await ready(id, in: .snapshots).flatMap { snapshot($0.entry) }
    }

    /// Returns the snapshots in one pool, or in all.
    func snapshots(in name: String?) async throws -> [ClaimSnapshot] {
        if let name {
            guard let pool = try await api.volume(name) else { return [] }
            return try await entries(.snapshots, of: pool).compactMap(snapshot)
        }
        return try await collect { try await entries(.snapshots, of: $0) }.compactMap(snapshot)
    }

    /// Returns a complete entry of this owner, and its pool.
    func ready(_ id: EntryID, in area: EntryID.Area) async throws -> (
        pool: VolumeInfo, entry: Entry
    )? {
        guard let pool = try await api.volume(id.pool),
            let entry = try await find(id, in: area, of: pool),
            entry.mark.owner == owner.name, entry.phase == .ready
        else { return nil }
        return (pool, entry)
    }

    func complete(_ id: EntryID, in area: EntryID.Area, of pool: VolumeInfo, bytes: UInt64)
        async throws
    {
        if area == .claims {
            try await limitQueues.run(pool.id, atOnce: Limits.limitsAtOnce) {
                try await api.apply(
                    .setLimit(id: pool.id, path: "/" + id.dataPath(in: area), bytes: bytes))
            }
        }
        try await with(area, of: pool) { try $0.setSize(of: id, to: bytes) }
    }

    func entries(_ area: EntryID.Area, of pool: VolumeInfo, prefix: String? = nil) async throws
        -> [Entry]
    {
        let prefix = prefix ?? owner.prefix
        return try await whileListable(pool) {
            try await with(area, of: pool) { try $0.entries(prefix: prefix) }
        }
    }

    /// A handle proves that its entry was once complete, so only a majority can contradict it.
    private func find(_ id: EntryID, in area: EntryID.Area, of pool: VolumeInfo) async throws
        -> Entry?
    {
        let entry = try await with(area, of: pool) { try $0.entry(id) }
        if entry?.phase == .ready { return entry }
        return try await with(area, of: pool, needs: .majority) { try $0.entry(id) }
    }

    func claim(_ entry: Entry, _ pool: VolumeInfo) -> Claim? {
        guard entry.mark.owner == owner.name else { return nil }
        return Claim(
            handle: .directory(entry.id), name: entry.mark.name, phase: entry.phase,
            bytes: entry.bytes, servers: pool.servers,
            origin: entry.mark.origin.flatMap(ClaimOrigin.init), volumeName: pool.name)
    }

    private func snapshot(_ entry: Entry) -> ClaimSnapshot? {
        guard entry.mark.owner == owner.name, entry.phase == .ready,
            let source = entry.mark.origin.flatMap(ClaimHandle.init),
            let created = entry.mark.created
        else { return nil }
        return ClaimSnapshot(
            handle: .copy(entry.id), source: source, bytes: entry.bytes, createdSeconds: created)
    }
}
