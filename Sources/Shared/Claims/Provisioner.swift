package import EventLoops
package import RESTAPI

/// Creates, finds and deletes claims and their snapshots. It keeps no state: every change can be
/// repeated, from any host and after a kill at any point.
package struct Provisioner: Sendable {
    private let api: any VolumeAPI
    private let owner: ClaimOwner
    let volumes: VolumeClaims
    let pools: PoolClaims
    private let running = KeyedGate()

    /// `servers` are tried for mounts, in addition to the hosts of a volume's bricks.
    package init(
        api: any VolumeAPI, mounter: Mounter, owner: ClaimOwner, servers: [String],
        clock: ServiceClock = .system
    ) {
        self.api = api
        self.owner = owner
        volumes = VolumeClaims(
            api: api, mounter: mounter, owner: owner, servers: servers, clock: clock)
        pools = PoolClaims(api: api, mounter: mounter, owner: owner, servers: servers, clock: clock)
    }

    // MARK: Claims

    /// Returns only a complete claim. After an error other than `busy` and `unavailable`, the
    /// request has left nothing behind.
    package func create(_ request: ClaimRequest) async throws -> Claim {
        try await running.runIfFree(owner.key(request.name)) {
            guard let pool = request.parameters.pool else {
                return try await volumes.create(request)
            }
            return try await pools.create(request, in: pool)
        }
    }

    /// Succeeds once the claim definitely does not exist. An existing volume is left as it is.
    package func delete(_ handle: ClaimHandle) async throws {
        switch handle {
        case .existing: break
        case .volume(let name, let id):
            try await running.runIfFree(name) { try await volumes.delete(name, id: id) }
        case .directory(let id):
            try await running.runIfFree(id.key) { try await pools.delete(id, in: .claims) }
        }
    }

    /// Returns the new size. A claim never shrinks.
    package func expand(_ handle: ClaimHandle, to size: SizeRange) async throws -> UInt64 {
        switch handle {
        case .existing: throw Self.notAClaim(handle)
        case .volume(let name, _):
            try await running.runIfFree(name) { try await volumes.expand(ready(handle), to: size) }
        case .directory(let id):
            try await running.runIfFree(id.key) { try await pools.expand(id, to: size) }
        }
    }

    /// Throws `notFound` unless the claim is ready. The size of an existing volume can be 0, which
    /// means unknown.
    package func ready(_ handle: ClaimHandle) async throws -> Claim {
        let claim: Claim? =
            switch handle {
            case .existing: try await existing(handle)
            case .volume(let name, _): try await api.volume(name).flatMap(volumes.claim)
            case .directory(let id): try await pools.claim(id)
            }
        guard let claim, claim.handle == handle, claim.phase == .ready else {
            throw ClaimError(.notFound, "volume \(handle) does not exist")
        }
        return claim
    }

    /// Searches the whole volumes and all pools. Returns nil only if the claim definitely does not
    /// exist. `last` is the handle that the caller has on record.
    package func claim(named name: String, last: ClaimHandle? = nil) async throws -> Claim? {
        let key = try owner.key(name)
        if let claim = try await api.volume(key).flatMap(volumes.claim), claim.name == name {
            return claim
        }
        if let claim = try await pools.claim(named: name, last: last) { return claim }
        // This throws if the pool was not searched because the plugin has lost access to it.
        if let last { _ = try await api.volume(last.volume) }
        return nil
    }

    /// Returns the claims in all phases, sorted by handle.
    package func claims() async throws -> [Claim] {
        try await (volumes.claims() + pools.claims()).sorted { "\($0.handle)" < "\($1.handle)" }
    }

    /// Starts a claim's volume if it is stopped, as it is after an interrupted deletion.
    package func start(_ handle: ClaimHandle) async throws {
        guard case .volume(let name, let id) = handle, let volume = try await api.volume(name),
            volume.id == id
        else { return }
        try await volumes.start(volume)
    }

    /// Returns the bytes that new claims with these parameters can use.
    package func capacity(for parameters: ClaimParameters) async throws -> UInt64 {
        guard let pool = parameters.pool else { return try await volumes.capacity(for: parameters) }
        return try await pools.freeBytes(of: pool)
    }

    /// Returns the health of one volume or of all, by name.
    package func health(of volume: String?) async throws -> [String: VolumeHealthInfo] {
        Dictionary(try await api.health(of: volume).map { ($0.name, $0) }) { first, _ in first }
    }

    // MARK: Snapshots

    package func createSnapshot(_ name: String, of source: ClaimHandle) async throws
        -> ClaimSnapshot
    {
        try await running.runIfFree("snapshot " + owner.key(name)) {
            switch source {
            case .existing: throw Self.notAClaim(source)
            case .volume: try await volumes.createSnapshot(name, of: source)
            case .directory(let id): try await pools.createSnapshot(name, of: id)
            }
        }
    }

    package func deleteSnapshot(_ handle: SnapshotHandle) async throws {
        switch handle {
        case .snapshot(let volume, let name, _):
            try await running.runIfFree("snapshot " + name) {
                try await volumes.deleteSnapshot(handle, named: name, of: volume)
            }
        case .copy(let id):
            try await running.runIfFree("snapshot " + id.key) {
                try await pools.delete(id, in: .snapshots)
            }
        }
    }

    package func snapshot(_ handle: SnapshotHandle) async throws -> ClaimSnapshot? {
        switch handle {
        case .snapshot: try await volumes.snapshot(handle)
        case .copy(let id): try await pools.snapshot(id)
        }
    }

    /// Returns the snapshots of one claim or of all, sorted by handle.
    package func snapshots(of source: ClaimHandle?) async throws -> [ClaimSnapshot] {
        let all: [ClaimSnapshot] =
            switch source {
            case .existing: []
            case .volume(let name, _): try await volumes.snapshots(of: name)
            case .directory(let id): try await pools.snapshots(in: id.pool)
            case nil: try await volumes.snapshots(of: nil) + pools.snapshots(in: nil)
            }
        return all.filter { source == nil || $0.source == source }
            .sorted { "\($0.handle)" < "\($1.handle)" }
    }

    private func existing(_ handle: ClaimHandle) async throws -> Claim? {
        let volume: VolumeInfo?
        do { volume = try await api.volume(handle.volume) } catch {
            let error = ClaimError(error)
            // The volume is outside the token's patterns, so it does not exist for this plugin.
            guard error.kind == .denied, !error.isRenamed else { throw error }
            throw ClaimError(.notFound, error.description)
        }
        return volume.map {
            Claim(
                handle: handle, name: $0.name, phase: .ready, bytes: $0.capacity ?? 0,
                servers: $0.servers, volumeName: $0.name)
        }
    }

    private static func notAClaim(_ handle: ClaimHandle) -> ClaimError {
        ClaimError(
            .invalid,
            "volume \(handle) was not created by gd2's CSI driver or Docker plugin; "
                + "manage it with glustercli instead")
    }
}
