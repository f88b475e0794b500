import Crypto
import Feature
import Formats
import FoundationEssentials
import GlusterModel
import GlusterRPC
import Logging
import Membership
import Networks
import StoreAPI
import StoreMirror
import Synchronization
import Volgen
import VolumeOptions

/// Renders volfiles from the latest view of the cluster, and caches them.
final class VolfileServer: Sendable {
    /// A rendered volfile.
    final class Rendered: Sendable {
        /// The volume that the volfile belongs to. Nil for a node-wide volfile.
        let volume: VolumeName?
        /// The complete GETSPEC response.
        let reply: [UInt8]
        /// An equivalent response with different text. Only bricks need one.
        let replyAgain: [UInt8]
        /// A hash of the xlator names, types and children, which a running brick cannot change.
        let shape: Int
        let access: Set<StartupAccess>
        /// The minimum op-version of a client. All clients that meet it get the same text.
        let opVersion: Int
        /// Whether the volfile is for a brick in a shared process.
        let isShared: Bool

        init(
            _ volfile: Volfile, volume: VolumeName?, isBrick: Bool = false, servers: [String] = [],
            isShared: Bool = false,
            opVersion: Int
        ) {
            self.volume = volume
            self.isShared = isShared
            reply = GetSpecReply.volfile(volfile.text, servers: servers).bytes
            replyAgain = isBrick ? GetSpecReply.volfile(volfile.text + "\n").bytes : reply
            shape = VolfileServer.shape(of: volfile)
            access = isBrick ? StartupAccess.all(in: volfile) : []
            self.opVersion = opVersion
        }
    }

    private struct CacheKey: Hashable {
        /// The volfile ID as requested.
        var key: String
        var isTrusted: Bool
        var origin: ClientOrigin
        /// The major version of GlusterFS that the caller runs.
        var release: Int
    }

    private struct State {
        var cluster = ClusterState()
        /// The addresses of all nodes.
        var servers: Set<[UInt8]> = []
        var secret: TrustedSecret?
        var cache: [CacheKey: Rendered] = [:]
        /// How often the store had been lost before this view. Nil if the view was stale.
        var currentLosses: Int?

        /// systemd's socket reports IPv4 addresses as IPv4-mapped IPv6 addresses.
        func isServer(_ peer: RPCPeer) -> Bool {
            IPAddress(bytes: peer.remote).map { servers.contains($0.bytes) } ?? false
        }

        func origin(of peer: RPCPeer) -> ClientOrigin {
            ClientOrigin(peer, networks: cluster.networks, servers: servers)
        }
    }

    /// GlusterFS treats daemons as clients.
    private static let logLevel = "diagnostics.client-log-level"

    private let volgen = Volgen()
    private let daemons: [any ManagedDaemon]
    private let certificates: String?
    private let log: Logger
    private let decoder = Mutex(ClusterDecoder())
    private let state = Mutex(State())
    /// Incremented for each view.
    private let generation = Atomic(0)

    /// `certificates` is the certificate directory, if bricks must be configured with one.
    init(daemons: [any ManagedDaemon], certificates: String? = nil, log: Logger) {
        self.daemons = daemons
        self.certificates = certificates
        self.log = log
    }

    /// Applies a newer view. Evicts the cached volfiles that it changes, which are then rendered on
    /// demand.
    func update(_ view: MirrorView) {
        // Outside of the lock that every GETSPEC takes.
        let (cluster, changed) = decoder.withLock { ($0.state(of: view), $0.changedOrReported) }
        let secret = TrustedSecret.read(view)?.unlessOlder(than: self.secret)
        let old = state.withLock { $0.cluster }
        let isSame =
            old.peers == cluster.peers && old.identity == cluster.identity
            && old.networks == cluster.networks && old.clusterOptions == cluster.clusterOptions
            && state.withLock { $0.secret == secret || secret == nil }
        let servers = old.peers == cluster.peers ? nil : ServerHosts.addresses(of: cluster.peers)
        let outdated = changed.map { changed in
            Set(
                changed.compactMap { old.volumes[$0]?.name }.filter {
                    !Self.isSame($0, old, cluster)
                })
        }
        state.withLock { state in
            state.cluster = cluster
            if let servers { state.servers = servers }
            state.currentLosses = view.freshness == .current ? view.losses : nil
            if let secret { state.secret = secret }
            if !isSame || changed?.isEmpty != true {
                state.cache = state.cache.filter { _, known in
                    guard isSame, let name = known.volume else { return false }
                    if cluster.volume(named: name)?.head.snapshot != nil {
                        return Self.isSame(name, old, cluster)
                    }
                    return outdated.map { !$0.contains(name) } ?? Self.isSame(name, old, cluster)
                }
            }
            generation.add(1, ordering: .sequentiallyConsistent)
        }
    }

    /// Whether a volume's volfiles are identical in both states.
    private static func isSame(
        _ name: VolumeName, _ old: ClusterState, _ new: ClusterState
    ) -> Bool {
        guard let before = old.volume(named: name), let now = new.volume(named: name) else {
            return false
        }
        return before == now && sharedCounts(before, old) == sharedCounts(now, new)
            && old.origin(of: before)?.options == new.origin(of: now)?.options
    }

    /// Whether a brick with this op-version would ignore an option of its volume.
    func isTooOld(_ opVersion: Int, for name: VolumeName) -> Bool {
        cluster.volume(named: name).map { volgen.brickOpVersion(of: $0) > opVersion } ?? false
    }

    func volumeID(named name: String) -> VolumeID? {
        state.withLock { $0.cluster.volume(everNamed: name)?.id }
    }

    /// How often the store had been lost before the served view. Nil if that view was stale.
    var currentLosses: Int? { state.withLock { $0.currentLosses } }

    /// The topology that a client would get with this volfile. Nil for brick and daemon volfiles,
    /// and for unknown volumes.
    func clientTopology(_ requested: String) -> ViewedTopology? {
        guard case .client(let name) = VolfileID(requested) else { return nil }
        return state.withLock { state in
            let cluster = state.cluster
            guard let volume = cluster.volume(everNamed: name), let identity = cluster.identity
            else {
                return nil
            }
            return ViewedTopology(
                volume, epoch: identity.epoch, headRevision: cluster.headRevisions[volume.id] ?? 0,
                own: identity.peer, peersCount: cluster.peers.count)
        }
    }

    /// Whether the volfile exists. Also true for an invalid ID, because waiting would not help.
    func knows(_ requested: String) -> Bool {
        let id = VolfileID(requested)
        switch id {
        case .unknown: return true
        // The rejection may be permanent, and gd2-brickd retries anyway.
        case .brick where id.group != nil: return true
        case .daemon(let kind, _) where !daemons.contains(where: { $0.kind == kind }): return true
        case .client, .brick, .daemon, .brickClient:
            return state.withLock { VolfileSource.find(id, true, $0.cluster, daemons) != nil }
        }
    }

    /// Whether a brick at `path` of this node should be running.
    func hasStartedBrick(_ path: String) -> Bool {
        state.withLock { state in
            guard let peer = state.cluster.identity?.peer else { return false }
            guard state.cluster.mayOverlapBrick(path, on: peer) else { return false }
            return state.cluster.volumes.values.contains { volume in
                volume.allBricks(of: peer).contains {
                    $0.path.description == path && volume.isUp($0)
                }
            }
        }
    }

    func origin(of peer: RPCPeer) -> ClientOrigin { state.withLock { $0.origin(of: peer) } }

    /// Nil if no network uses TLS. Then no client encrypts, and none is required to.
    func originIfTLSIsUsed(of peer: RPCPeer) -> ClientOrigin? {
        state.withLock { $0.cluster.networks.hasTLS ? $0.origin(of: peer) : nil }
    }

    /// Why `peer` may not have this volfile, if its volume is limited to other networks.
    func limit(on requested: String, for peer: RPCPeer) -> String? {
        state.withLock { state in
            guard !peer.isTrusted, !state.cluster.networks.networks.isEmpty,
                case .client(let name) = VolfileID(requested),
                let volume = state.cluster.volume(everNamed: name),
                let allowed = state.cluster.withCurrentAccess(volume).allowedNetworks,
                !allowed.contains(state.origin(of: peer).network ?? "")
            else { return nil }
            return
                "access to volume \(volume.name) is restricted to "
                + "\(allowed.count == 1 ? "network" : "networks") "
                + "\(allowed.joined(separator: ", "))"
        }
    }

    /// This node's record, if `peer` calls from a node of the cluster.
    func ownPeer(forServer peer: RPCPeer) -> Peer? {
        state.withLock { $0.isServer(peer) ? $0.cluster.selfPeer : nil }
    }

    var cluster: ClusterState { state.withLock { $0.cluster } }

    var secret: TrustedSecret? { state.withLock { $0.secret } }

    /// For messages.
    func name(of peer: PeerID) -> String {
        state.withLock { $0.cluster.peers[peer]?.name } ?? "\(peer)"
    }

    /// Returns the encoded response. `willReply` chooses it and records what the caller will have.
    /// The caller would miss a change between rendering and recording, so both are repeated if the
    /// view changes.
    func reply(
        to request: GetSpecRequest, from peer: RPCPeer, willReply: (Rendered) -> [UInt8]
    ) -> [UInt8] {
        do {
            for _ in 0..<Limits.rendersPerRequest {
                let before = generation.load(ordering: .sequentiallyConsistent)
                let now = try volfile(
                    request.key, for: peer, opVersion: request.maxOpVersion)
                guard let now else { return GetSpecReply.failed(.notFound).bytes }
                let reply = willReply(now)
                if generation.load(ordering: .sequentiallyConsistent) == before { return reply }
            }
        } catch VolgenError.opVersion(let needed, let known, let volume, let options) {
            log.warning(
                "client op-version is too old",
                metadata: [
                    "volume": "\(volume)", "required": "\(needed)", "supported": "\(known)",
                    "options": "\(options.joined(separator: ","))",
                ])
            return GetSpecReply.failed(.notSupported).bytes
        } catch {
            log.warning(
                "failed to render volfile",
                metadata: ["volfile": "\(request.key)", "error": "\(error)"])
        }
        return GetSpecReply.failed(.tryAgain).bytes
    }

    /// Returns nil if the volfile does not exist or this caller may not have it.
    func volfile(_ requested: String, for peer: RPCPeer, opVersion: Int) throws -> Rendered? {
        let isTrusted = peer.isTrusted
        return try state.withLock { state in
            let key = CacheKey(
                key: requested, isTrusted: isTrusted, origin: state.origin(of: peer),
                release: GlusterRelease.closest(to: opVersion).major)
            if key.origin.isMissingTLS { return nil }
            if let known = state.cache[key], known.opVersion <= opVersion { return known }
            guard
                let source = VolfileSource.find(
                    VolfileID(requested), isTrusted, state.cluster, daemons)?.forClient(
                        of: requested)
            else {
                return nil
            }
            guard let secret = state.secret else { throw VolfileServerError.noSecret }
            if state.cluster.hasUnknownNetworks { throw VolfileServerError.unknownNetworks }
            let rendered = try render(
                source, Audience(isTrusted: isTrusted, opVersion: opVersion), key,
                state.cluster, secret)
            if state.cache.count >= Limits.volfilesCached { state.cache = [:] }
            state.cache[key] = rendered
            return rendered
        }
    }

    private func render(
        _ source: VolfileSource, _ audience: Audience, _ key: CacheKey, _ cluster: ClusterState,
        _ secret: TrustedSecret
    ) throws(VolgenError) -> Rendered {
        switch source {
        case .role(let role, let stored):
            let volume = cluster.withCurrentAccess(stored)
            let hosts = ServerHosts(cluster, key.origin.network, for: volume)
            var context = Self.context(of: volume, cluster, hosts, secret)
            if case .brick(_, _, let hasTLS) = VolfileID(key.key) {
                context.apply(
                    cluster.networks, toBrickOf: volume, hasTLS: hasTLS, certificates: certificates)
            } else {
                context.apply(key.origin, toClientOf: volume, certificates: certificates)
            }
            var volfile = try volgen.volfile(
                of: volume, for: role, audience: audience, context: context)
            secret.addAlternative(to: &volfile, of: volume)
            // Even if untrusted: a mount that fails over to another node must keep its graph.
            if case .client = VolfileID(key.key), key.origin.isServer || key.isTrusted {
                secret.markGraph(&volfile, of: volume)
            }
            // A client reconnects from its previous source address (socket.c, `socket_connect`).
            // From a loopback address, it would retry an unreachable backup server forever.
            let failsOver = role == .client && !key.origin.isLoopback
            let servers = failsOver ? hosts.otherServers(of: volume, cluster) : []
            return Rendered(
                volfile, volume: volume.name, isBrick: role != .client,
                servers: servers.flatMap(GlusterRelease.closest(to: audience.opVersion).forms),
                isShared: VolfileID(key.key).group != nil,
                opVersion: role == .client ? volgen.clientOpVersion(of: volume) : 0)
        case .daemon(let daemon, let volumes):
            guard let peer = cluster.identity?.peer else { throw .noDaemon(kind: daemon.kind) }
            let level = ClusterOptions(cluster.clusterOptions).daemonLogLevel
            let graphs = volumes.map { volume in
                var volume = volume
                volume.options[Self.logLevel] = level ?? volume.options[Self.logLevel]
                let hosts = ServerHosts(cluster, key.origin.network, for: volume)
                var context = Self.context(of: volume, cluster, hosts, secret)
                // A daemon may also act as a server for clients.
                context.apply(cluster.networks, toBrickOf: volume, hasTLS: false, certificates: nil)
                context.tls.plaintextSubnets = cluster.networks.plaintextSubnets?.map(\.description)
                context.apply(key.origin, toClientOf: volume, certificates: certificates)
                return volgen.graph(
                    of: volume, context: context, release: .closest(to: audience.opVersion))
            }
            var volfile = try daemon.volfile(graphs, on: peer)
            if let volume = volumes.first { secret.addAlternative(to: &volfile, of: volume) }
            return Rendered(
                volfile, volume: daemon.scope == .volume ? volumes.first?.name : nil, opVersion: 0)
        }
    }

    private static func context(
        of volume: Volume, _ cluster: ClusterState, _ hosts: ServerHosts, _ secret: TrustedSecret
    ) -> VolgenContext {
        let peers = Set(volume.topology.allBricks.map(\.peer))
        var context = VolgenContext(
            hosts: peers.reduce(into: [:]) { $0[$1] = cluster.peers[$1].flatMap(hosts.host) },
            credentials: secret.credentials(for: volume),
            sharedBrickCounts: sharedCounts(volume, cluster))
        context.tls.serverRanges = cluster.nodeAddresses(for: volume)
        context.decommissioned = volume.leaving
        context.quotaVersion = volume.quotaVersion
        return context
    }

    /// For each local brick, the number of the volume's bricks on the same file system.
    private static func sharedCounts(_ volume: Volume, _ cluster: ClusterState) -> [Int: Int] {
        guard let peer = cluster.identity?.peer else { return [:] }
        var counts: [Int: Int] = [:]
        let reports = cluster.reports[volume.id]?[peer]?.bricks ?? []
        let devices = Dictionary(reports.map { ($0.index, $0.device) }) { first, _ in first }
        for brick in volume.bricks(of: peer) {
            // For a brick with an XFS project quota, XFS reports the quota as the size.
            let device = brick.space?.provisioner == "xfs" ? "" : devices[brick.index] ?? ""
            counts[brick.index] =
                device.isEmpty ? 1 : max(1, devices.values.count { $0 == device })
        }
        return counts
    }

    private static func shape(of volfile: Volfile) -> Int {
        var hasher = Hasher()
        for xlator in volfile.xlators {
            hasher.combine(xlator.name)
            hasher.combine(xlator.type)
            hasher.combine(xlator.subvolumes)
        }
        return hasher.finalize()
    }
}
