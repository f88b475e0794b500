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
        var failure: (any Error)?
        for pool in all where mayUse(pool) {
            do {
                if let found = try await claims(named: name, in: pool).first { return found }
            } catch {
                if try await mayHold(name, pool) { failure = failure ?? error }
            }
        }
        let strays = await skim(all.filter { !mayUse($0) }) {
            try await claims(named: name, in: $0)
        }
        if let found = strays.first ?? known { return found }
        if let failure { throw failure }
        // This throws if a rename has hidden a pool, which may have the claim.
        _ = try await pools()
        return nil
    }

    /// A claim gets its quota limit before it is complete. gd2 stores the limits, so they can rule
    /// out a name even while the pool is offline.
    private func mayHold(_ name: String, _ pool: VolumeInfo) async throws -> Bool {
        guard pool.hasQuota, let paths = try? await api.limitedPaths(ofVolume: pool.id) else {
            return true
        }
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
