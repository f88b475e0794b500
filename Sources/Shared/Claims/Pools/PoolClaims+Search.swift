import EventLoops
import RESTAPI

/// Searches across pools. A pool's metadata lists the plugins that use it, so that its failure does
/// not affect other plugins.
extension PoolClaims {
    /// Present once the list includes the plugins that used the pool before there was a list.
    static let usersKnownKey = "claim.users-known"

    static func userKey(_ owner: String) -> String { "claim.user.\(owner)" }

    func isUser(of pool: VolumeInfo) -> Bool { pool.metadata[Self.userKey(owner.name)] != nil }

    func mayUse(_ pool: VolumeInfo) -> Bool {
        isUser(of: pool) || pool.metadata[Self.usersKnownKey] == nil
    }

    /// Completes the list in a pool that an older plugin has set up.
    func recordUsers(of pool: VolumeInfo) async throws {
        guard pool.metadata[Self.usersKnownKey] == nil else { return }
        var metadata = [Self.usersKnownKey: "yes"]
        for area in [EntryID.Area.claims, .snapshots] {
            for entry in try await entries(area, of: pool, prefix: "") {
                metadata[Self.userKey(entry.mark.owner)] = "yes"
            }
        }
        for claim in try await with(.claims, of: pool, { try $0.trash() }) {
            metadata[Self.userKey(claim.record.mark.owner)] = "yes"
        }
        try await api.apply(.setMetadata(id: pool.id, metadata))
    }

    /// Returns nil only if the claim definitely does not exist. The pool of `last` goes first.
    func claim(named name: String, last: ClaimHandle? = nil) async throws -> Claim? {
        var known: Claim?
        if case .directory(let id) = last, let found = try await claim(id), found.name == name {
            if found.phase == .ready { return found }
            known = found
        }
        let all = try await pools(isComplete: false)
        do {
            let found = try await search(all, for: name) { pool in
                guard mayUse(pool) else { return false }
                // Without the limits, no name can be ruled out.
                guard pool.hasQuota else { return true }
                return (try? await hasLimit(for: name, in: pool)) ?? true
            }
            if let claim = found ?? known { return claim }
        } catch {
            guard let known else { throw error }
            return known
        }
        // This throws if a rename has hidden a pool, which may have the claim.
        _ = try await pools()
        return nil
    }

    /// Searches all `pools` at once, and prefers a complete claim. A pool that is slow or
    /// unreadable delays or fails the search only if it `mayHold` the name.
    func search(
        _ pools: [VolumeInfo], for name: String, mayHold: (VolumeInfo) async throws -> Bool
    ) async throws -> Claim? {
        let results: [(pool: String, claims: [Claim])] = await skim(pools) { pool in
            let found = try await claims(named: name, in: pool)
            return [(pool: pool.id, claims: found)]
        }
        var found: [Claim] = []
        var failure: (any Error)?
        let hasMatch = results.flatMap { $0.claims }.contains { $0.phase == .ready }
        for pool in pools {
            do {
                if let result = results.first(where: { $0.pool == pool.id }) {
                    found += result.claims
                } else if !hasMatch, try await mayHold(pool) {
                    found += try await claims(named: name, in: pool)
                }
            } catch { failure = failure ?? error }
        }
        if let complete = found.first(where: { $0.phase == .ready }) { return complete }
        if let failure { throw failure }
        return found.first
    }

    /// A claim gets its quota limit before it is complete. gd2 stores the limits, so they can rule
    /// out a name even while the pool is offline.
    func hasLimit(for name: String, in pool: VolumeInfo) async throws -> Bool {
        let paths = try await api.limitedPaths(ofVolume: pool.id)
        let prefix = "/\(EntryID.Area.claims.rawValue)/\(try owner.key(name))."
        return paths.contains { $0.hasPrefix(prefix) }
    }

    /// Returns at most one claim.
    func claims(named name: String, in pool: VolumeInfo) async throws -> [Claim] {
        let key = try owner.key(name)
        guard let entry = try await with(.claims, of: pool, { try $0.entry(key: key) }),
            let found = claim(entry, pool), found.name == name
        else { return [] }
        if found.phase == .deleted { try await with(.claims, of: pool, needs: .majority) { _ in } }
        return [found]
    }

    /// Reads all pools, and throws if one that this plugin uses fails. The other pools are read
    /// too, because an older plugin on another host does not add itself to their lists.
    func collect<Item: Sendable>(
        _ read: @escaping @Sendable (VolumeInfo) async throws -> [Item]
    ) async throws -> [Item] {
        let all = try await pools()
        var items = await skim(all.filter { !mayUse($0) }, read)
        for pool in all where mayUse(pool) { items += try await read(pool) }
        return items
    }

    /// Reads the pools, and skips those that fail or are slow.
    func skim<Item: Sendable>(
        _ pools: [VolumeInfo], _ read: @escaping @Sendable (VolumeInfo) async throws -> [Item]
    ) async -> [Item] {
        guard !pools.isEmpty else { return [] }
        return await withTaskGroup(of: [Item]?.self, returning: [Item].self) { group in
            for pool in pools {
                group.addTask {
                    do { return try await read(pool) } catch { return [] }
                }
            }
            group.addTask {
                try? await clock.sleep(Limits.skimTime)
                return nil
            }
            defer { group.cancelAll() }
            var items: [Item] = []
            for _ in pools {
                guard let result = await group.next(), let found = result else { break }
                items += found
            }
            return items
        }
    }
}
