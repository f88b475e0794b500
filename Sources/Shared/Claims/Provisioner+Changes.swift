import RESTAPI

/// How the cluster's claims differ from those that a host has on record.
package struct ClaimChanges: Sendable {
    package var added: [Claim]
    /// The handles that a listing omitted. Only a lookup proves that they were deleted.
    package var unlisted: Set<ClaimHandle>
}

extension Provisioner {
    /// Lists one directory in each pool, and reads only the new entries. Skips unreadable pools.
    package func changes(since known: Set<ClaimHandle>) async throws -> ClaimChanges {
        let (pools, prefix) = (self.pools, self.pools.owner.prefix)
        let marked = try await pools.api.volumes(withKey: VolumeClaims.Key.owner, isComplete: false)
        let whole = marked.compactMap(volumes.claim).filter { $0.handle.volume.hasPrefix(prefix) }
        var changes = ClaimChanges(
            added: whole.filter { !known.contains($0.handle) },
            unlisted: known.subtracting(whole.map(\.handle)))
        for pool in try await pools.pools(isComplete: false) {
            var present: [ClaimHandle] = Array(known).filter { pool.allNames.contains($0.volume) }
            if pools.mayUse(pool),
                let ids = try? await pools.with(.claims, of: pool, { try $0.ids(prefix: prefix) })
            {
                present = ids.map { ClaimHandle.directory($0) }
                for id in ids where !known.contains(.directory(id)) {
                    // The next call retries an entry that cannot be read.
                    let entry = try? await pools.with(.claims, of: pool) { try $0.entry(id) }
                    if let entry, let new = pools.claim(entry, pool) { changes.added.append(new) }
                }
            }
            changes.unlisted.subtract(present)
        }
        return changes
    }
}
