import GlusterModel
import RESTAPI

extension PoolClaims {
    /// Its value is the pool's name at its first claim, because a clone of the pool keeps the key.
    private static let poolKey = "claim.pool"
    /// By default, bricks cache a directory's usage for a minute, and accept any amount of data
    /// during that time.
    private static let quotaOptions = ["features.soft-timeout": "0", "features.hard-timeout": "0"]

    /// Returns the volumes that have been used as pools, sorted by name.
    func pools(isComplete: Bool = true) async throws -> [VolumeInfo] {
        try await api.volumes(withKey: Self.poolKey, isComplete: isComplete).filter(Self.isMarked)
            .sorted {
                $0.name < $1.name
            }
    }

    /// Returns the pool, after enabling quota and marking it if this is its first claim.
    func prepared(_ name: String) async throws -> VolumeInfo {
        let known = try await usable(name, isFresh: false)
        if Self.isMarked(known), known.hasQuota, isUser(of: known) { return known }
        return try await preparations.run(known.id) {
            let pool = try await usable(name, isFresh: true)
            if Self.isMarked(pool), pool.hasQuota, isUser(of: pool) { return pool }
            if !pool.hasQuota {
                do { try await api.apply(.enableQuota(id: pool.id)) } catch {
                    // Another host may have done this first.
                    guard try await usable(name, isFresh: true).hasQuota else { throw error }
                }
            }
            let unset = Self.quotaOptions.filter { pool.options[$0.key] == nil }
            if !unset.isEmpty { try await api.apply(.setOptions(id: pool.id, unset)) }
            var marks = [Self.poolKey: Self.handleName(of: pool), Self.userKey(owner.name): "yes"]
            if pool.metadata[Self.poolKey] == nil { marks[Self.usersKnownKey] = "yes" }
            try await api.apply(.setMetadata(id: pool.id, marks))
            return try await usable(name, isFresh: true)
        }
    }

    func freeBytes(of name: String) async throws -> UInt64 {
        UInt64(try await bytes(of: usable(name, isFresh: false)).available)
    }

    /// The claims in a pool may add up to more than the pool, but a single claim may not.
    func checkFits(_ claimBytes: UInt64, in pool: VolumeInfo) async throws {
        let total: UInt64 =
            if let capacity = pool.capacity { capacity } else {
                UInt64(try await bytes(of: pool).total)
            }
        guard claimBytes <= total else {
            throw ClaimError(
                .outOfRange,
                "cannot allocate \(ByteSize.text(claimBytes)): "
                    + "the total size of pool volume \(pool.name) is only "
                    + ByteSize.text(total))
        }
    }

    /// Runs `body`, which lists directories, and throws if its listings may have been short.
    func whileListable<Value>(_ pool: VolumeInfo, _ body: () async throws -> Value) async throws
        -> Value
    {
        try Self.requireStarted(pool)
        let before = try await checkListable(pool)
        let value = try await mounter.withAllSets(of: mountSource(pool), body)
        guard try await checkListable(pool) == before else { throw Self.migrating(pool) }
        return value
    }

    private static func migrating(_ pool: VolumeInfo) -> ClaimError {
        ClaimError(
            .unavailable,
            "cannot list the files in pool volume \(pool.name) while they migrate between bricks; "
                + "wait for the rebalance or brick removal to finish")
    }

    /// Returns the ID of the last migration. A listing silently omits the files of an offline set,
    /// and those that move to a set that it has already read (dht-common.c, `dht_readdirp_cbk`).
    private func checkListable(_ pool: VolumeInfo) async throws -> String? {
        let migration = try await api.migration(ofVolume: pool.id)
        guard migration?.isOver != false else { throw Self.migrating(pool) }
        guard pool.subvols.count > 1 else { return migration?.id }
        let condition = try await api.health(of: pool.name).first { $0.id == pool.id }?.condition
        guard condition == "healthy" || condition == "degraded" else {
            throw ClaimError(
                .unavailable,
                "cannot list the files in pool volume \(pool.name): some of its bricks may be "
                    + "offline (volume health: \(condition ?? "unknown")); see glustercli doctor")
        }
        return migration?.id
    }

    /// Runs `body` on a dedicated thread. With `isLong`, the work continues if the caller is
    /// cancelled, so that a later retry finds it done. Throws `unavailable` unless the client has
    /// the reach that it `needs` both before and after `body`.
    func with<Value: Sendable>(
        _ area: EntryID.Area, of pool: VolumeInfo, isLong: Bool = false, needs: PoolReach = .half,
        _ body: @escaping @Sendable (PoolArea) throws -> Value
    ) async throws -> Value {
        try Self.requireStarted(pool)
        let (interruptions, bricks) = (PoolTesting.interruptions, PoolTesting.bricks)
        let check: @Sendable (Directory) throws -> Void = { root in
            let reach = try bricks?.reach(of: pool.name) ?? PoolReach.measure(root, of: pool)
            guard reach >= needs else {
                throw ClaimError(
                    .unavailable,
                    "cannot read all of pool volume \(pool.name): too few bricks of a set are "
                        + "reachable from this host; see glustercli doctor")
            }
        }
        func run() async throws -> Value {
            try await mounter.withRoot(of: mountSource(pool)) { root in
                try await BlockingWork.run(
                    on: "pool \(pool.name)", within: isLong ? Limits.treeTime : Limits.fileTime,
                    isCancellable: !isLong
                ) { () throws -> Value in
                    let files = PoolArea(
                        area, of: Self.handleName(of: pool), root: root, interruptions)
                    try check(root)
                    let result = Result<Value, any Error> { try body(files) }
                    try check(root)
                    return try result.get()
                }
            }
        }
        if isLong { return try await run() }
        return try await fileQueues.run(pool.id, atOnce: Limits.poolCallsAtOnce, run)
    }

    func mountSource(_ pool: VolumeInfo) -> MountSource {
        MountSource(pool: Self.handleName(of: pool), id: pool.id, servers: servers + pool.servers)
    }

    func bytes(of pool: VolumeInfo) async throws -> MountUsage.Amounts {
        try await with(.claims, of: pool) { try $0.root.usage().bytes }
    }

    private static func isMarked(_ pool: VolumeInfo) -> Bool { pool.ownName(under: poolKey) != nil }

    /// The pool's name in handles, which must not change with a rename.
    private static func handleName(of pool: VolumeInfo) -> String {
        pool.ownName(under: poolKey) ?? pool.name
    }

    /// The error is not final, because the pool may hold a claim from an earlier attempt.
    private static func requireStarted(_ pool: VolumeInfo) throws {
        guard pool.state == .started else {
            throw ClaimError(
                .unavailable,
                "pool volume \(pool.name) is not started; run glustercli volume start \(pool.name)")
        }
    }

    private func usable(_ name: String, isFresh: Bool) async throws -> VolumeInfo {
        guard let pool = try await api.volume(name, isFresh: isFresh) else {
            throw ClaimError(
                .invalid, "pool volume \(name) does not exist; see glustercli volume list")
        }
        try Self.requireStarted(pool)
        guard pool.ownName(under: VolumeClaims.Key.volume) == nil else {
            throw ClaimError(
                .invalid,
                "cannot use volume \(name) for the \"pool\" parameter: it is already dedicated "
                    + "to a single Kubernetes or Docker volume")
        }
        return pool
    }
}

extension VolumeInfo {
    var hasQuota: Bool { options["features.quota"] == "on" }
}
