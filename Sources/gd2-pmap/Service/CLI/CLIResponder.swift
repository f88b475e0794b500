import EventLoops
import GlusterModel
import GlusterRPC
import HostSystem
import StoreAPI
import StoreMirror

/// Responds to the CLI's queries from the view that volfiles are rendered from. As an actor, it
/// occupies at most one thread, however many callers there are. It does no work while idle.
actor CLIResponder {
    private let volfiles: VolfileServer
    private let topologies: TopologyConfirmation
    private let store: StoreClient
    private let refused: RefusedClients
    /// The kind of each daemon, by the title that reports use.
    private let daemonKinds: [String: String]
    private let clock: ServiceClock
    private var cachedIndex: VolumeIndex?

    /// The nodes that hold a lease, or nil if the store was unavailable.
    private var alive: Set<PeerID>?
    /// Whether gd2-brickd responded, for the nodes that were queried since `alive` was read.
    private var responding: [PeerID: Bool] = [:]
    private var livenessExpires = Duration.zero

    private var snapshotCounts: [VolumeID: Int] = [:]
    private var release = GlusterRelease.v10
    private var infoExpires = Duration.zero
    /// True while a query reads from the store or other nodes.
    private var isLookingUp = false

    init(
        volfiles: VolfileServer, topologies: TopologyConfirmation, store: StoreClient,
        refused: RefusedClients, daemonKinds: [String: String], clock: ServiceClock = .system
    ) {
        self.volfiles = volfiles
        self.topologies = topologies
        self.store = store
        self.refused = refused
        self.daemonKinds = daemonKinds
        self.clock = clock
    }

    func reply(
        to request: CLIRequest, from peer: RPCPeer, access: RemoteQueries
    ) async -> [UInt8] {
        let (cluster, origin) = (volfiles.cluster, volfiles.origin(of: peer))
        guard let identity = cluster.identity, !cluster.hasUnknownNetworks else {
            return request.failure(CLIFailure.unavailable.message)
        }
        if origin.isMissingTLS, let network = origin.network {
            let reason =
                "network \(network) requires TLS; "
                + "create a client certificate with glustercli certificate create"
            refused.note(peer, reason)
            return request.failure(reason)
        }
        let view = CLIView(
            cluster: cluster, own: identity.peer, network: origin.network,
            isServer: origin.isServer, isTrusted: peer.isTrusted, showsAccessLists: access == .all)
        do {
            return try await reply(to: request, view, identity.keys)
        } catch {
            return request.failure((error as? CLIFailure ?? .unavailable).message)
        }
    }

    private func reply(
        to request: CLIRequest, _ view: CLIView, _ keys: StoreKeys
    ) async throws -> [UInt8] {
        switch request {
        case .workDirectory: return CLIReply.workDirectory("/var/lib/glusterd")
        case .uuid: return CLIReply.success(["uuid": "\(view.own)"])
        case .peers(let includesSelf):
            let live = try await liveNodes(keys, of: nil)
            return CLIReply.peers(view.peers(live: live, includesSelf: includesSelf))
        case .volumeNames:
            let names = index(view).volumes.filter(view.shows).map { "\($0.name)" }
            var values = ["count": "\(names.count)"]
            for (number, name) in names.enumerated() { values["volume\(number)"] = name }
            return CLIReply.success(values)
        case .volume(let name):
            guard let volume = try find(name, view) else { return CLIReply.noVolume }
            return try await info(volume, view, keys)
        case .volumeAfter(let name):
            guard let volume = index(view).volumes(after: name).first(where: view.shows) else {
                return CLIReply.success(["count": "0"])
            }
            return try await info(volume, view, keys)
        case .status(let request):
            var values = try await status(request, view, keys)
            values["cmd"] = "\(request.command)"
            return CLIReply.success(values)
        }
    }

    private func info(
        _ volume: Volume, _ view: CLIView, _ keys: StoreKeys
    ) async throws -> [UInt8] {
        if clock.now() >= infoExpires { try await refreshInfo(keys) }
        let count = snapshotCounts[volume.id] ?? 0
        return CLIReply.success(view.info(volume, snapshotsCount: count, release: release))
    }

    /// Reads what `volume info` needs besides the view. Keeps the last snapshot counts if the store
    /// is unavailable, because oVirt runs this query before each mount.
    private func refreshInfo(_ keys: StoreKeys) async throws {
        try await beginLookup()
        defer { isLookingUp = false }
        guard clock.now() >= infoExpires else { return }
        if let version = GlusterInstallation.find()?.version,
            let major = Int(version.prefix(while: \.isNumber))
        {
            release = GlusterRelease.closest(to: major * 10_000)
        }
        if topologies.isCurrent,
            let names = try? await store.list(prefix: keys.featureNames("snapshots"))
        {
            let owners = names.values.compactMap {
                VolumeID(String(decoding: $0.value, as: UTF8.self))
            }
            snapshotCounts = Dictionary(grouping: owners) { $0 }.mapValues(\.count)
        }
        infoExpires = clock.now() + Limits.lookupsKept
    }

    private func status(
        _ request: CLIRequest.Status, _ view: CLIView, _ keys: StoreKeys
    ) async throws -> [String: String] {
        guard !request.isDetailed else {
            throw CLIFailure(
                "detailed status is not supported with GlusterFS's own gluster command; on a "
                    + "cluster node, use glustercli or the gluster command provided by gd2")
        }
        guard topologies.isCurrent else { throw CLIFailure.unavailable }
        guard let name = request.volume else {
            let started = index(view).volumes.filter { $0.head.state == .started && view.shows($0) }
            var values = ["vol_count": "\(started.count)"]
            for (number, volume) in started.enumerated() {
                values["vol\(number)"] = "\(volume.name)"
            }
            return values
        }
        guard let volume = try find(name, view) else {
            throw CLIFailure("Volume \(name) does not exist")
        }
        guard volume.head.state == .started else {
            throw CLIFailure("Volume \(name) is not started")
        }
        let live = try await liveNodes(keys, of: volume)
        return try CLIStatus(view: view, volume: volume, live: live, daemonKinds: daemonKinds)
            .values(for: request)
    }

    /// Returns nil if the volume does not exist for this caller, and throws if that is uncertain.
    private func find(_ name: String, _ view: CLIView) throws -> Volume? {
        if let volume = view.cluster.volume(named: name), view.shows(volume) { return volume }
        guard topologies.isCurrent, view.cluster.unreadableVolumes.isEmpty else {
            throw CLIFailure.unavailable
        }
        return nil
    }

    private func index(_ view: CLIView) -> VolumeIndex {
        if let cachedIndex, cachedIndex.describes(view.cluster) { return cachedIndex }
        let index = VolumeIndex(view.cluster)
        cachedIndex = index
        return index
    }

    /// Returns the nodes that hold a lease. With a volume, returns only those whose gd2-brickd also
    /// responds, because a report outlives the daemon that wrote it. Results are shared between
    /// callers, who therefore cannot overload the store or other nodes.
    private func liveNodes(_ keys: StoreKeys, of volume: Volume?) async throws -> Set<PeerID> {
        try await beginLookup()
        defer { isLookingUp = false }
        if clock.now() >= livenessExpires {
            let prefix = keys.alive
            let leases = try? await store.list(prefix: prefix)
            try Task.checkCancellation()
            alive = leases.map { leases in
                Set(leases.values.compactMap { PeerID(String($0.key.dropFirst(prefix.count))) })
            }
            responding = [:]
            livenessExpires = clock.now() + Limits.lookupsKept
        }
        guard let alive else { throw CLIFailure.unavailable }
        guard let volume else { return alive }
        let nodes = alive.intersection(volume.topology.bricks.map(\.peer))
        let unknown: [PeerID] = Array(nodes).filter { responding[$0] == nil }
        let responses = await topologies.ask(unknown, about: volume.id)
        try Task.checkCancellation()
        for (node, response) in responses { responding[node] = response != nil }
        return nodes.filter { responding[$0] == true }
    }

    private func beginLookup() async throws {
        while isLookingUp { try await clock.sleep(Limits.lookupPoll) }
        isLookingUp = true
    }
}

/// The reason for a failed query, as the CLI prints it.
struct CLIFailure: Error, Equatable {
    static let unavailable = CLIFailure(
        "cannot read the current state of the cluster; "
            + "run glustercli doctor on the node that you connected to")

    let message: String

    init(_ message: String) { self.message = message }
}
