import EventLoops
import FeatureAPI
import RESTAPI

extension Provisioner {
    /// Purges the trash of the pools periodically, until the task is cancelled.
    package func maintainPools() async {
        while (try? await pools.clock.sleep(Limits.sweepPeriod)) != nil { await pools.sweepAll() }
    }

    /// Throws `exists` if the claim is found anywhere but in `pool`, where nil stands for a whole
    /// volume. Unavailable pools are skipped, so that they do not block the others.
    package func requireNoClaim(named name: String, outside pool: String?) async throws {
        let (pools, key) = (self.pools, try self.pools.owner.key(name))
        let others = try await otherPools(than: pool)
        var found = await pools.skim(others) { try await pools.claims(named: name, in: $0) }
        // The token may cover only the pool.
        if pool != nil, let volume = try? await pools.api.volume(key),
            let whole = volumes.claim(volume)
        {
            found.append(whole)
        }
        if let twin = found.first(where: { $0.name == name && $0.phase == .ready }) {
            throw ClaimError(.exists, "\(name) already exists as \(twin.handle)")
        }
    }

    /// Like ``requireNoClaim(named:outside:)``, for a snapshot of `source`.
    package func requireNoSnapshot(named name: String, awayFrom source: ClaimHandle) async throws {
        let (pools, key) = (self.pools, try self.pools.owner.key(name))
        let others = try await otherPools(than: source.volume)
        var marks: [ClaimMark] = await pools.skim(others) { pool in
            let entry = try await pools.with(.snapshots, of: pool) { try $0.entry(key: key) }
            guard let entry, entry.phase == .ready else { return [] }
            return [entry.mark]
        }
        if case .directory = source, let info = try? await pools.api.snapshot(key),
            let mark = ClaimMark.decoded(info.description)
        {
            marks.append(mark)
        }
        if marks.contains(where: { $0.owner == pools.owner.name && $0.name == name }) {
            throw ClaimError(.exists, "snapshot \(name) already exists with a different source")
        }
    }

    private func otherPools(than name: String?) async throws -> [VolumeInfo] {
        try await pools.pools(isComplete: false).filter {
            pools.mayUse($0) && !$0.allNames.contains(name ?? "")
        }
    }
}
