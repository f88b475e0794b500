import EventLoops
import FeatureAPI
import RESTAPI

extension Provisioner {
    /// Purges the trash of the pools periodically, until the task is cancelled.
    package func maintainPools() async {
        while (try? await pools.clock.sleep(Limits.sweepPeriod)) != nil { await pools.sweepAll() }
    }

    /// Throws `exists` if the claim is found anywhere but in `pool`, where nil stands for a whole
    /// volume. An unreadable pool blocks only the names for which it has a quota limit.
    package func requireNoClaim(named name: String, outside pool: String?) async throws {
        let others = try await otherPools(than: pool)
        let directory = try await pools.search(others, for: name) { other in
            guard other.hasQuota else { return false }
            do {
                return try await pools.hasLimit(for: name, in: other)
            } catch  where ClaimError(error).isFinal {
                // Older versions of gd2 do not list the limits of a stopped volume.
                return false
            }
        }
        var found: [Claim] = directory.map { [$0] } ?? []
        do {
            if pool != nil, let volume = try await pools.api.volume(pools.owner.key(name)),
                let whole = volumes.claim(volume)
            {
                found.append(whole)
            }
        } catch  where ClaimError(error).kind == .denied {
            // The token may cover only the pool.
        }
        if let twin = found.first(where: { $0.name == name && $0.phase == .ready }) {
            throw ClaimError(.exists, "\(name) already exists as \(twin.handle)")
        }
    }

    /// Like ``requireNoClaim(named:outside:)``, for a snapshot of `source`. Snapshots have no
    /// quota limits, so unreadable pools are skipped.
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
