import EventLoops
import Logging
import RESTAPI

extension PoolClaims {
    private static let retentionKey = "claim.trash-hours"

    var nowSeconds: Int64 { clock.unixMs() / 1_000 }

    func moveToTrash(_ entry: Entry, of pool: VolumeInfo) async throws {
        let text = pool.metadata[Self.retentionKey] ?? "\(Limits.trashHours)"
        guard let hours = UInt32(text) else {
            throw ClaimError(
                .refused,
                "invalid \(Self.retentionKey) \"\(text)\" on pool volume \(pool.name): expected a "
                    + "whole number; correct it with glustercli volume set-metadata")
        }
        guard hours > 0 else { return }
        let record = TrashedClaim.Record(
            mark: entry.mark, bytes: entry.bytes, deleted: nowSeconds,
            expires: nowSeconds + Int64(hours) * 3_600)
        let failure = try await with(.claims, of: pool) { try $0.moveToTrash(entry.id, record) }
        guard let failure else { return }
        let handle = ClaimHandle.directory(entry.id)
        mounter.log.warning(
            "deleting claim permanently",
            metadata: ["handle": "\(handle)", "name": "\(entry.mark.name)", "error": "\(failure)"])
    }

    /// Returns this owner's deleted claims, oldest first.
    func trash(of pool: VolumeInfo) async throws -> [TrashedClaim] {
        try await with(.claims, of: pool) { try $0.trash() }.filter(isOwn)
    }

    func trashed(_ id: EntryID) async throws -> (pool: VolumeInfo, claim: TrashedClaim) {
        guard let pool = try await api.volume(id.pool),
            let claim = try await with(.claims, of: pool, { try $0.trashed(id) }), isOwn(claim)
        else { throw ClaimError(.notFound, "\(ClaimHandle.directory(id)) is not in the trash") }
        return (pool, claim)
    }

    /// The claim gets a new handle, so that a late repetition of its deletion cannot reach it.
    func restore(_ old: TrashedClaim, of pool: VolumeInfo, as name: String) async throws -> EntryID
    {
        let (key, prefix) = (try owner.key(name), mounter.host.attributePrefix)
        // The origin keeps a request for an empty claim from finishing this entry.
        let origin = "\(ClaimHandle.directory(old.id))"
        let mark = ClaimMark(owner: owner.name, name: name, origin: origin, created: nowSeconds)
        let entry: Entry = try await with(.claims, of: pool) { area in
            if let moved = try area.entry(key: key), moved.mark.origin == origin,
                moved.phase != .deleted, try area.data(moved.id) != nil
            {
                return moved
            }
            guard old.state == .restorable else {
                throw ClaimError(.notFound, "\(origin) is not in the trash")
            }
            let new = try area.reserve(key, mark)
            guard try !Self.isComplete(new, for: mark) else {
                throw ClaimError(.busy, "another request has restored \(name)")
            }
            try area.restore(old.id, into: new.id, attributePrefix: prefix)
            return new
        }
        if entry.phase == .creating {
            let bytes = old.record.bytes == 0 ? Limits.defaultBytes : old.record.bytes
            try await complete(entry.id, in: .claims, of: pool, bytes: bytes)
        }
        try await purge(old.id, of: pool)
        return entry.id
    }

    func purge(_ id: EntryID, of pool: VolumeInfo) async throws {
        try await with(.claims, of: pool, isLong: true) { try $0.purge(id) }
    }

    /// Purges the expired claims, and then the oldest ones while the pool is nearly full.
    func sweep(_ pool: VolumeInfo) async throws {
        try await sweeps.runIfFree(pool.id) {
            let (all, now) = (try await trash(of: pool), nowSeconds)
            let expired = all.filter { $0.state == .purging || $0.record.expires <= now }
            let kept = all.filter { $0.state == .restorable && $0.record.expires > now }
            var failure: (any Error)?
            for (index, claim) in (expired + kept).enumerated() {
                if index >= expired.count, try await !isNearlyFull(pool) { break }
                do {
                    try await purge(claim.id, of: pool)
                    let handle = ClaimHandle.directory(claim.id)
                    mounter.log.notice("claim purged", metadata: ["handle": "\(handle)"])
                } catch {
                    failure = error
                }
            }
            if let failure { throw failure }
        }
    }

    func sweepAll() async {
        // A failure is retried in the next period.
        guard let all = try? await pools(isComplete: false) else { return }
        await withTaskGroup(of: Void.self) { group in
            for pool in all where pool.state == .started && mayUse(pool) {
                group.addTask {
                    do {
                        try await sweep(pool)
                        try await recordUsers(of: pool)
                    } catch {
                        mounter.log.warning(
                            "cannot maintain pool",
                            metadata: ["volume": "\(pool.name)", "error": "\(error)"])
                    }
                }
            }
        }
    }

    func isNearlyFull(_ pool: VolumeInfo) async throws -> Bool {
        if let bricks = PoolTesting.bricks { return bricks.isNearlyFull(pool.name) }
        let space = try await bytes(of: pool)
        return space.available < space.total / 100 * Limits.trashFreePercent
    }

    private func isOwn(_ claim: TrashedClaim) -> Bool {
        claim.record.mark.owner == owner.name && claim.id.key.hasPrefix(owner.prefix)
    }
}
