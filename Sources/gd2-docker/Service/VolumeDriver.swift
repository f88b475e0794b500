import Claims
import EventLoops
import Logging

/// The volumes of a cluster, as one Docker or Podman host sees them.
///
/// Docker takes any error from `Get` to mean that a volume does not exist. It then forgets the
/// volume, and may create an empty local one with the same name (moby, volume/service/store.go,
/// `lookupVolume`). A volume that this host has seen is therefore reported until gd2 confirms that
/// it is gone.
struct VolumeDriver: Sendable {
    let api: any VolumeAPI
    let provisioner: Provisioner
    let mounter: Mounter
    let known: Records<KnownVolume>
    let uses: Records<VolumeUse>
    /// The names that ``getOrAssume(_:)`` has reported without finding them.
    let assumed: Records<Bool>
    let marks: UseMarks
    let configuration: DockerConfiguration
    /// Starts the containers that failed to start without this volume.
    let resume: @Sendable (String) async throws -> Void
    let clock: ServiceClock
    let log: Logger
    /// Serializes the changes to each volume.
    let gate = KeyedGate()

    var nowSeconds: Int64 { clock.unixMs() / 1_000 }

    func create(_ name: String, options: [String: String]) async throws {
        let spec = try VolumeSpec(options, defaults: configuration.defaultOptions)
        try await gate.run(name) {
            // Like both runtimes, keep an existing volume regardless of its options.
            guard try await find(name) == nil else {
                guard !options.isEmpty else { return }
                let list = options.keys.sorted().joined(separator: ", ")
                log.warning(
                    "parameters ignored", metadata: ["volume": "\(name)", "parameters": "\(list)"])
                return
            }
            switch spec {
            case .claim(let size, let parameters):
                let claim = try await provisioner.create(
                    ClaimRequest(name: name, size: size, parameters: parameters))
                try known.set(name, KnownVolume(claim))
                log.info("claim created", metadata: ["handle": "\(claim.handle)"])
            case .existing(let handle, let servers):
                var volume = KnownVolume(
                    existing: handle, servers: servers.isEmpty ? try await hosts(handle) : servers)
                volume.hasOwnServers = !servers.isEmpty
                try await mounter.withDirectory(of: source(volume)) { _ in }
                try known.set(name, volume)
            }
        }
    }

    func get(_ name: String) async throws -> KnownVolume {
        // A mount that waits for its volume holds the gate, and must not delay this call.
        let saved = try known.get(name)
        if let saved, try saved.isExisting || isMounted(name) { return saved }
        do {
            return try await gate.runIfFree(name) { try await require(name) }
        } catch  where ClaimError(error).kind == .busy {
            if let saved { return saved }
            return try await gate.run(name) { try await require(name) }
        }
    }

    /// `podman volume reload` forgets every volume that is not listed.
    func list() async throws -> [String] {
        let claims = try await within(Limits.listTime) { try await provisioner.claims() }
            .filter { $0.phase != .creating && Self.isValid($0.name) }
        await record(claims)
        let local = try known.names().filter {
            try known.get($0)?.isExisting == true || isMounted($0)
        }
        return Set(claims.map(\.name) + local).sorted()
    }

    /// Records the claims that other hosts have created, and forgets those that they have deleted,
    /// so that `Get` is right about both during an outage.
    func refreshRecords() async throws {
        var names: [ClaimHandle: String] = [:]
        for name in try known.names() {
            guard let saved = try? known.get(name), !saved.isExisting,
                let handle = ClaimHandle(saved.handle)
            else { continue }
            names[handle] = name
        }
        let changes = try await provisioner.changes(since: Set(names.keys))
        await record(changes.added.filter { $0.phase == .ready && Self.isValid($0.name) })
        for (handle, name) in names where changes.unlisted.contains(handle) {
            _ = try? await gate.runIfFree(name) { try await find(name) }
        }
    }

    func remove(_ name: String) async throws {
        try await gate.run(name) {
            guard try !isMounted(name) else {
                throw ClaimError(
                    .refused,
                    "the volume is in use on this host; if no container is using it, run "
                        + "gd2-docker release \(name) \(marks.host)")
            }
            try await mounter.unpublish(mountPoint(name))
            let saved = try known.get(name)
            if saved?.isExisting != true, let claim = try await lookUp(name, saved) {
                try await delete(claim)
            }
            try uses.set(name, nil)
            try assumed.set(name, nil)
            try known.set(name, nil)
        }
    }

    /// Docker's rule for names (daemon/names/names.go), which also makes them safe as file names.
    static func isValid(_ name: String) -> Bool {
        name.utf8.count <= Limits.nameBytes
            && name.wholeMatch(of: /[a-zA-Z0-9][a-zA-Z0-9_.-]*/.matchingSemantics(.unicodeScalar))
                != nil
    }

    func mountPoint(_ name: String) -> String { "\(configuration.mountDirectory)/volumes/\(name)" }

    func isMounted(_ name: String) throws -> Bool { try uses.get(name)?.mounts.isEmpty == false }

    func source(_ volume: KnownVolume) throws -> MountSource {
        guard let handle = ClaimHandle(volume.handle) else {
            throw ClaimError(
                .refused,
                "the plugin's state directory contains an invalid volume ID: "
                    + "\(volume.handle)")
        }
        let shared = volume.isExisting ? [] : try MountSource.servers(configuration.servers)
        return MountSource(handle, servers: shared + volume.servers)
    }

    /// Like ``find(_:)``, but throws if the volume does not exist.
    func require(_ name: String) async throws -> KnownVolume {
        guard let volume = try await find(name) else {
            throw ClaimError(.notFound, "no such volume")
        }
        return volume
    }

    /// Runs `body`, which sets an attribute. On full bricks, it uses their reserved space.
    /// All sets must be online, because a mark may be on only some of them.
    func writing(to source: MountSource, _ body: @escaping @Sendable (Directory) throws -> Void)
        async throws
    {
        do {
            try await mounter.withDirectory(of: source, checksSets: true, body)
        } catch  where ClaimError(error).kind == .noSpace {
            try await mounter.withDirectory(of: source.usingReserve, checksSets: true, body)
        }
    }

    private func record(_ claims: [Claim]) async {
        for claim in claims {
            try? await gate.runIfFree(claim.name) {
                if try known.get(claim.name) == nil {
                    try known.set(claim.name, KnownVolume(claim))
                }
            }
        }
    }

    /// Returns the volume, and updates its record if gd2 is reachable. Call it inside the gate.
    private func find(_ name: String) async throws -> KnownVolume? {
        let saved = try known.get(name)
        if let saved, try isMounted(name) { return saved }
        if let saved, saved.isExisting { return try await refreshServers(name, saved) }
        let claim: Claim?
        do {
            claim = try await within(saved == nil ? Limits.listTime : Limits.lookupTime) {
                try await lookUp(name, saved)
            }
        } catch {
            guard let saved else { throw error }
            return saved
        }
        // A claim that was complete never becomes incomplete, so the lookup was outdated.
        if let claim, claim.phase == .creating, saved?.handle == "\(claim.handle)" { return saved }
        // `Create` finishes a claim that is half created, and `Remove` one that is half deleted.
        var volume = claim.flatMap { $0.phase == .creating ? nil : KnownVolume($0) }
        if let saved, saved.handle == volume?.handle { volume?.mayBeMarked = saved.mayBeMarked }
        if claim?.phase == .deleted { volume?.isHalfRemoved = true }
        if volume != saved { try known.set(name, volume) }
        return volume
    }

    private func lookUp(_ name: String, _ saved: KnownVolume?) async throws -> Claim? {
        try await provisioner.claim(named: name, last: saved.flatMap { ClaimHandle($0.handle) })
    }

    private func delete(_ claim: Claim) async throws {
        let (source, marks, now) = (try source(KnownVolume(claim)), marks, nowSeconds)
        try await provisioner.start(claim.handle)
        do {
            try await writing(to: source) { try marks.beginRemoval($0, nowSeconds: now) }
        } catch  where UseMarks.isUnwritable(error) {
            throw ClaimError(
                .refused,
                "the check for other hosts' mounts cannot write to the volume, which is full or "
                    + "read-only; delete some files from a container, or make the volume writable")
        } catch  where claim.phase != .ready && ClaimError(error).kind == .notFound {
            // The claim has no directory that a host could have mounted.
        }
        do { try await provisioner.delete(claim.handle) } catch  where ClaimError(error).isFinal {
            try? await mounter.withDirectory(of: source) { try marks.cancelRemoval($0) }
            throw error
        }
        log.info("claim deleted", metadata: ["handle": "\(claim.handle)"])
    }

    /// Updates the servers of an existing volume, unless the user has specified them.
    private func refreshServers(_ name: String, _ saved: KnownVolume) async throws -> KnownVolume {
        guard saved.hasOwnServers != true, let handle = ClaimHandle(saved.handle) else {
            return saved
        }
        let shared = try MountSource.servers(configuration.servers)
        let found = try? await within(Limits.lookupTime) {
            try await provisioner.ready(handle).servers
        }
        // An older record may be for another cluster, unless it has a server in common with ours.
        let ours = Set(shared + (found ?? []))
        if saved.hasOwnServers == nil, ours.isDisjoint(with: saved.servers) { return saved }
        var volume = saved
        volume.hasOwnServers = false
        volume.servers = shared + (found ?? saved.servers).filter { !shared.contains($0) }
        if volume != saved { try known.set(name, volume) }
        return volume
    }

    /// Returns the volfile servers of an existing volume. The token need not cover the volume.
    private func hosts(_ handle: ClaimHandle) async throws -> [String] {
        let shared = try MountSource.servers(configuration.servers)
        do { return shared + (try await provisioner.ready(handle).servers) } catch {
            guard shared.isEmpty else { return shared }
            throw ClaimError(
                ClaimError(error).kind,
                "\(error); to specify the volfile servers yourself, add -o servers=HOST,HOST")
        }
    }

    func within<Value: Sendable>(
        _ limit: Duration, _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await withThrowingTaskGroup(of: Value.self) { group in
            group.addTask { try await body() }
            group.addTask {
                try await clock.sleep(limit)
                throw ClaimError(.unavailable, "gd2 did not respond within \(limit)")
            }
            defer { group.cancelAll() }
            guard let value = try await group.next() else { throw CancellationError() }
            return value
        }
    }
}
