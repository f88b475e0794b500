import EventLoops
import FeatureAPI
import GlusterModel
import RESTAPI

/// Claims that are whole volumes. The mark is in the volume's metadata, and is written together
/// with the volume.
///
///     create or clone ──▶ creating ── grow, start, stamp ──▶ ready ── stop, delete
///                                                              └──▶ deleted (has snapshots)
struct VolumeClaims: Sendable {
    enum Key {
        static let owner = "claim.owner"
        static let name = "claim.name"
        static let phase = "claim.state"
        static let origin = "claim.origin"
        /// The volume's name at its creation, because a clone keeps the other keys.
        static let volume = "claim.volume"
        /// The same name, if the claim has the `quota` parameter.
        static let quota = "claim.quota"
    }

    let api: any VolumeAPI
    let mounter: Mounter
    let owner: ClaimOwner
    let servers: [String]
    let clock: ServiceClock

    private static let replicasByDefault = 3

    /// Returns nil unless the volume has this owner's mark.
    func claim(_ volume: VolumeInfo) -> Claim? {
        let mark = volume.metadata
        guard mark[Key.owner] == owner.name, let key = volume.ownName(under: Key.volume),
            let name = mark[Key.name], let phase = mark[Key.phase].flatMap(Claim.Phase.init)
        else { return nil }
        return Claim(
            handle: .volume(name: key, id: volume.id), name: name, phase: phase,
            bytes: volume.capacity ?? 0, servers: volume.servers,
            origin: mark[Key.origin].flatMap(ClaimOrigin.init), volumeName: volume.name)
    }

    func claims() async throws -> [Claim] {
        try await api.volumes(withKey: Key.owner, isComplete: true).compactMap(claim)
            .filter { $0.handle.volume.hasPrefix(owner.prefix) }
    }

    func create(_ request: ClaimRequest) async throws -> Claim {
        try await whileLocked { try await attempt(request, owner.key(request.name)) }
    }

    func delete(_ name: String, id: String) async throws {
        try await whileLocked {
            guard let volume = try await api.volume(name, isFresh: true), volume.id == id else {
                return
            }
            guard let claim = claim(volume) else {
                throw ClaimError(
                    .refused, "cannot delete volume \(name): it was not created by \(owner.name)")
            }
            try await dropCloneSnapshot(for: name, origin: claim.origin)
            try await retire(volume)
        }
    }

    func expand(_ claim: Claim, to size: SizeRange) async throws -> UInt64 {
        guard case .volume(let name, let id) = claim.handle else { return claim.bytes }
        if claim.bytes < size.least {
            try await whileLocked { try await grow(id, to: size.choose()) }
        }
        // An earlier call may have been interrupted here.
        let volume = try await current(name)
        try await updateLimit(of: volume)
        return volume.capacity ?? claim.bytes
    }

    func capacity(for parameters: ClaimParameters) async throws -> UInt64 {
        var request = parameters.volume
        request.name = owner.prefix
        let bricks = try await bricksPerSet(request, parameters)
        return try await api.capacity(
            for: request, bricks: bricks, dataBricks: parameters.dataBricksMax
        ).available
    }

    func start(_ volume: VolumeInfo) async throws {
        guard volume.state != .started else { return }
        do { try await api.apply(.start(id: volume.id)) } catch {
            // Another host may have done this first.
            guard try await current(volume.name).state == .started else { throw error }
        }
    }

    func current(_ name: String) async throws -> VolumeInfo {
        guard let volume = try await api.volume(name, isFresh: true) else {
            throw ClaimError(.unavailable, "volume \(name) was deleted by another request")
        }
        return volume
    }

    /// Repeats `body` while another change holds the volume's lock. The hosts of a Swarm service
    /// all create its volume at the same time.
    func whileLocked<Value>(_ body: () async throws -> Value) async throws -> Value {
        for _ in 1..<Limits.lockedTries {
            do { return try await body() } catch  where ClaimError(error).kind == .busy {
                try await clock.sleep(Limits.lockedPause)
            }
        }
        return try await body()
    }

    private func attempt(_ request: ClaimRequest, _ key: String) async throws -> Claim {
        let volume = try await findOrMake(request, key)
        guard let claim = claim(volume), claim.name == request.name,
            claim.origin == request.origin, claim.phase != .deleted
        else {
            throw ClaimError(
                .exists,
                "cannot create \(request.name): its GlusterFS volume name, \(key), is already in "
                    + "use; choose another name")
        }
        if claim.phase == .ready {
            guard request.size.contains(claim.bytes) else {
                throw ClaimError(
                    .exists,
                    "\(request.name) already exists with size \(ByteSize.text(claim.bytes))")
            }
            return claim
        }
        do { try await finish(volume, request) } catch  where ClaimError(error).isFinal {
            // The caller does not delete a claim whose creation failed permanently. Only a copy is
            // rolled back, because another host may be about to finish an empty claim.
            guard request.origin != nil, (try? await delete(key, id: volume.id)) != nil else {
                throw ClaimError(.unavailable, "cannot finish creating volume \(key): \(error)")
            }
            throw error
        }
        guard let finished = self.claim(try await current(key)), finished.phase == .ready else {
            throw ClaimError(.unavailable, "volume \(key) was changed by another request")
        }
        return finished
    }

    private func findOrMake(_ request: ClaimRequest, _ key: String) async throws -> VolumeInfo {
        // In an outdated mirror, a claim that is in use could still look unfinished.
        if let volume = try await api.volume(key, isFresh: true) { return volume }
        var mark = [
            Key.owner: owner.name, Key.name: request.name, Key.volume: key,
            Key.phase: Claim.Phase.creating.rawValue,
        ]
        mark[Key.origin] = request.origin?.description
        if request.parameters.hasQuota { mark[Key.quota] = key }
        do {
            if let origin = request.origin {
                let snapshot = try await snapshotToClone(origin, for: key, request.size)
                try await api.apply(
                    .clone(snapshot: snapshot, SnapCloneReq(name: key, metadata: mark)))
            } else {
                try await api.apply(.create(creation(request, key, mark)))
            }
        } catch  where ClaimError(error).isFinal {
            if let volume = try await api.volume(key) { return volume }
            try await dropCloneSnapshot(for: key, origin: request.origin)
            throw request.origin == nil ? Self.asOutOfSpace(error) : error
        }
        return try await current(key)
    }

    private func creation(_ request: ClaimRequest, _ key: String, _ mark: [String: String])
        async throws -> VolCreateReq
    {
        let parameters = request.parameters
        var creation = parameters.volume
        (creation.name, creation.metadata) = (key, mark)
        creation.size = try request.size.chooseForEmptyClaim(
            atLeast: Limits.brickBytesMin * UInt64(parameters.dataBricksMax))
        if parameters.bricksPerSet == nil {
            creation.replica = try await bricksPerSet(creation, parameters)
        }
        return creation
    }

    /// Counts nodes whose devices are full or disabled too, so that a temporary shortage causes an
    /// error instead of a volume with fewer replicas.
    private func bricksPerSet(_ request: VolCreateReq, _ parameters: ClaimParameters) async throws
        -> Int
    {
        if let count = parameters.bricksPerSet { return count }
        let nodes = try await api.capacity(for: request, bricks: 1, dataBricks: 1).nodes
        return max(1, min(nodes, Self.replicasByDefault))
    }

    private func finish(_ volume: VolumeInfo, _ request: ClaimRequest) async throws {
        try await dropCloneSnapshot(for: owner.key(request.name), origin: request.origin)
        if volume.capacity ?? 0 < request.size.least {
            try await grow(volume.id, to: request.size.choose())
        }
        if request.origin != nil { try await adapt(volume, to: request.parameters.volume) }
        try await start(volume)
        let source = MountSource(
            .existing(volume: volume.name, path: ""), servers: servers + volume.servers)
        let parameters = request.origin == nil ? request.parameters : nil
        try await mounter.withDirectory(of: source) { [stamp = mounter.stampName] root in
            if let parameters { try root.prepare(uid: parameters.uid, gid: parameters.gid) }
            try root.setAttribute(stamp, to: volume.id)
        }
        try await setUpQuota(of: volume, isCopy: request.origin != nil)
        try await api.apply(.setMetadata(id: volume.id, [Key.phase: Claim.Phase.ready.rawValue]))
    }

    private func grow(_ id: String, to bytes: UInt64) async throws {
        do { try await api.apply(.grow(id: id, toBytes: bytes)) } catch {
            throw Self.asOutOfSpace(error)
        }
    }

    /// gd2 reports full devices and capacity limits as conflicts.
    private static func asOutOfSpace(_ error: any Error) -> ClaimError {
        let error = ClaimError(error)
        return error.kind == .refused ? ClaimError(.noSpace, error.description) : error
    }
}
