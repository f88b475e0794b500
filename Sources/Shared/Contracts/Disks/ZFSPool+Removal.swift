public import GD2Error
import HostSystem

/// ZFS cannot destroy a dataset that has snapshots, or a snapshot that has clones (zfs-destroy(8)).
/// A removed dataset is therefore first retired: it is unmounted and renamed, and it is destroyed
/// together with its last snapshot.
extension ZFSPool {
    private static let retiredPrefix = "gd2-retired-"
    /// Keyed by pool, because each removal also destroys the datasets that others have retired.
    private static let removals = KeyedLock<String>()

    /// Removes the dataset that is, or would be, mounted at `directory`. Also succeeds if there is
    /// none.
    public func remove(mountedAt directory: String) async throws(GD2Error) {
        try await Self.removals.run(for: name) { () async throws(GD2Error) in
            if let found = try await dataset(mountedAt: directory) { try await retire(found.name) }
            try await sweep()
        }
    }

    public func dataset(mountedAt directory: String) async throws(GD2Error) -> ZFSDataset? {
        try await datasets().values.first { $0.mountPoint == directory && !Self.isRetired($0.name) }
    }

    /// Also succeeds if the dataset does not exist. `successor` is a clone that has replaced the
    /// dataset. The clone takes over the snapshots up to and including its origin.
    public func remove(_ dataset: String, successor: String? = nil) async throws(GD2Error) {
        try await Self.removals.run(for: name) { () async throws(GD2Error) in
            if let successor {
                // A failed promotion only delays freeing the space used by deleted snapshots.
                await attempt("promote", successor) { try await promote(successor, over: dataset) }
            }
            if try await datasets()[dataset] != nil { try await retire(dataset) }
            try await sweep()
        }
    }

    /// Also succeeds if the snapshot does not exist. If it has clones, ZFS destroys it with the
    /// last of them.
    public func removeSnapshot(named name: String) async throws(GD2Error) {
        try await Self.removals.run(for: self.name) { () async throws(GD2Error) in
            if let found = try await snapshot(named: name) {
                try await run(["destroy", "-d", found])
                let holder = Self.holder(of: found)
                if Self.isRetired(holder) { try await shrink(holder) }
            }
            try await sweep()
        }
    }

    public static func holder(of snapshot: String) -> String {
        String(snapshot.prefix { $0 != "@" })
    }

    private static func isRetired(_ dataset: String) -> Bool {
        dataset.split(separator: "/").dropFirst().last?.hasPrefix(retiredPrefix) == true
    }

    private func retire(_ dataset: String) async throws(GD2Error) {
        let suffix = String(UInt64.random(in: 0...(.max)), radix: 16)
        let retired = ZFSDataset.sibling(of: dataset, Self.retiredPrefix + suffix)
        try await unmount(dataset)
        try await rename(dataset, to: retired)
        try await shrink(retired)
    }

    /// Each promotion reverses one link in the chain of origins (zfs-promote(8)).
    private func promote(_ dataset: String, over former: String) async throws(GD2Error) {
        while let origin = try await datasets()[dataset]?.origin,
            Self.holder(of: origin) == former || Self.isRetired(Self.holder(of: origin))
        {
            try await run(["promote", dataset])
        }
    }

    /// Frees all space in a retired dataset that is not referenced by its snapshots.
    private func shrink(_ retired: String) async throws(GD2Error) {
        try await disable(retired)
        guard let newest = try await snapshots().last(where: { Self.holder(of: $0) == retired })
        else { return try await run(["destroy", retired]) }
        for property in ["reservation", "refreservation"] {
            try await run(["set", "\(property)=none", retired])
        }
        try await run(["rollback", newest])
    }

    /// Destroys the retired datasets that have no snapshots. Each one may be the last clone of
    /// another retired dataset's snapshot. A busy dataset is logged and left for the next sweep.
    private func sweep() async throws(GD2Error) {
        var tried: Set<String> = []
        while true {
            let retired = try await datasets().filter { Self.isRetired($0.key) }
            guard !retired.isEmpty else { return }
            // After an interrupted removal, a retired dataset would otherwise be mounted over its
            // successor at boot.
            for (name, dataset) in retired where dataset.mountPoint != nil {
                try await unmount(name)
                try await disable(name)
            }
            let holders = Set(try await snapshots().map(Self.holder))
            let unused = Set(retired.keys).subtracting(holders).subtracting(tried)
            guard !unused.isEmpty else { return }
            tried.formUnion(unused)
            for dataset in unused.sorted() {
                await attempt("destroy", dataset) { try await run(["destroy", dataset]) }
            }
        }
    }
}
