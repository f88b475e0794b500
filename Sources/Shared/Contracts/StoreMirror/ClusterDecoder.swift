public import GlusterModel
import Networks
import StoreAPI

/// Decodes the views of a mirror incrementally. The cost of a change depends on what it touches,
/// not on the number of volumes.
public struct ClusterDecoder: Sendable {
    private var number: UInt64?
    private var cluster = ClusterState()
    private var unreadable: Set<String> = []
    private var generations = SharedTable<VolumeID, VolumeDecoder.Generation>()
    /// True once the decoder has returned a state to its owner.
    private var wasRequested = false

    /// The volumes that changed in the last view; nil means all of them.
    public private(set) var changed: Set<VolumeID>?

    /// Like ``changed``, plus the volumes that have a new report.
    public private(set) var changedOrReported: Set<VolumeID>?

    private let readsReports: Bool

    /// If `readsReports` is false, the decoded states contain no reports.
    public init(readsReports: Bool = true) { self.readsReports = readsReports }

    /// A copy for a new owner. Its first state lists all volumes as changed.
    var handedOver: ClusterDecoder {
        var copy = self
        copy.wasRequested = false
        return copy
    }

    public mutating func state(of view: MirrorView) -> ClusterState {
        if cluster.identity != view.identity { self = Self(readsReports: readsReports) }
        guard let keys = view.identity?.keys else { return ClusterState() }
        let known = number.flatMap(view.keysChanged)
        if known == nil { self = Self(readsReports: readsReports) }
        let paths = KeyPaths(keys)
        var subjects: Set<Subject> = []
        if let known {
            for key in known { paths.subject(of: key).map { _ = subjects.insert($0) } }
        } else {
            for value in view.values.all {
                paths.subject(of: value.key).map { _ = subjects.insert($0) }
            }
        }
        for subject in subjects { decode(subject, view, keys) }
        if readsReports { decodeReports(Array(subjects), view.values, keys) }
        let ids = subjects.compactMap(\.volume)
        for decoded in VolumeDecoder.decode(ids.map { ($0, generations[$0]) }, view.values, keys) {
            take(decoded, keys)
        }
        changed = wasRequested ? Set(ids) : nil
        wasRequested = true
        changedOrReported = changed?.union(subjects.compactMap(\.reported))
        number = view.number
        cluster.identity = view.identity
        cluster.revision = view.revision
        cluster.freshness = view.freshness
        if !subjects.isEmpty { cluster.unreadable = unreadable.sorted() }
        return cluster
    }

    /// Unreadable options and networks keep their last value: the defaults would turn off TLS.
    private mutating func decode(_ subject: Subject, _ view: MirrorView, _ keys: StoreKeys) {
        switch subject {
        case .volume, .report: break
        case .peer(let id):
            let peer = read(Peer.self, keys.peer(id), view)
            cluster.peers[id] = peer
        case .clusterOptions:
            let stored = read(StoredOptions.self, keys.clusterOptions, view)
            guard !unreadable.contains(keys.clusterOptions) else { return }
            cluster.clusterOptions = stored?.options ?? [:]
        case .networks:
            let stored = read(StoredNetworks.self, keys.networks, view)
            guard !unreadable.contains(keys.networks) else { return }
            cluster.networks = NetworkMap(stored?.networks ?? [])
        case .certificates:
            cluster.certificates =
                read(CertificateState.self, keys.certificateState, view) ?? CertificateState()
        }
    }

    private mutating func decodeReports(
        _ subjects: [Subject], _ values: MirroredValues, _ keys: StoreKeys
    ) {
        let decoded = subjects.onAllCores { part in
            part.compactMap { subject -> (VolumeID, PeerID, VolumeReport?)? in
                guard case .report(let volume, let peer) = subject else { return nil }
                let stored = values[keys.volumeReport(volume, by: peer)]?.value
                return (
                    volume, peer,
                    stored.flatMap { try? RecordCoding.decode(VolumeReport.self, from: $0) }
                )
            }
        }
        for (volume, peer, report) in decoded {
            if report == nil || !unreadable.isEmpty {
                let key = keys.volumeReport(volume, by: peer)
                unreadable.remove(key)
                if report == nil, values[key] != nil { unreadable.insert(key) }
            }
            var reports = cluster.reports[volume] ?? [:]
            reports[peer] = report
            cluster.reports[volume] = reports.isEmpty ? nil : reports
            if reports.values.contains(where: { $0.bricks.contains { $0.needsRestart == true } }) {
                cluster.awaitingRestarts.insert(volume)
            } else if cluster.awaitingRestarts.contains(volume) {
                cluster.awaitingRestarts.remove(volume)
            }
        }
    }

    private mutating func take(_ decoded: VolumeDecoder.Decoded, _ keys: StoreKeys) {
        let id = decoded.id
        if !unreadable.isEmpty {
            unreadable.subtract([keys.volumeHead(id), keys.volumeOptions(id)])
        }
        unreadable.formUnion(decoded.unreadable)
        cluster.set(id, decoded.volume)
        guard let volume = decoded.volume, let revision = decoded.headRevision else {
            (cluster.headRevisions[id], cluster.volumeRevisions[id]) = (nil, nil)
            if decoded.headRevision == nil {
                cluster.unreadableVolumes.remove(id)
                generations[id] = nil
            } else {
                cluster.unreadableVolumes.insert(id)
            }
            return
        }
        generations[id] = (volume.head.generation, volume.topology)
        cluster.headRevisions[id] = revision
        cluster.volumeRevisions[id] = max(revision, decoded.optionsRevision ?? 0)
        cluster.unreadableVolumes.remove(id)
    }

    private mutating func read<Value: Decodable>(
        _ type: Value.Type, _ key: String, _ view: MirrorView
    ) -> Value? {
        unreadable.remove(key)
        guard let stored = view.values[key] else { return nil }
        if let value = try? RecordCoding.decode(type, from: stored.value) { return value }
        unreadable.insert(key)
        return nil
    }
}

/// The decoded object that a key belongs to.
private enum Subject: Hashable {
    case volume(VolumeID)
    case peer(PeerID)
    case report(VolumeID, PeerID)
    case clusterOptions
    case networks
    case certificates

    /// The volume, if the key is one of the volume's own records.
    var volume: VolumeID? {
        if case .volume(let id) = self { return id }
        return nil
    }

    var reported: VolumeID? {
        if case .report(let id, _) = self { return id }
        return nil
    }
}

/// Classifies keys by bytes rather than characters, for speed: the first decode checks every key.
private struct KeyPaths {
    private let volumes: [UInt8]
    private let peers: [UInt8]
    private let reported: [UInt8]
    private let clusterOptions: String
    private let networks: String
    private let certificates: String

    init(_ keys: StoreKeys) {
        volumes = Array(keys.volumes.utf8)
        peers = Array(keys.peers.utf8)
        reported = Array(keys.reported.utf8)
        clusterOptions = keys.clusterOptions
        networks = keys.networks
        certificates = keys.certificateState
    }

    func subject(of key: String) -> Subject? {
        let bytes = key.utf8
        if bytes.starts(with: volumes) {
            let rest = bytes.dropFirst(volumes.count)
            return VolumeID(String(Substring(rest.prefix { $0 != UInt8(ascii: "/") })))
                .map(Subject.volume)
        }
        if bytes.starts(with: peers) {
            return PeerID(String(Substring(bytes.dropFirst(peers.count)))).map(Subject.peer)
        }
        if bytes.starts(with: reported) {
            let parts = Substring(bytes.dropFirst(reported.count)).split(separator: "/")
            guard parts.count == 3, parts[1] == "volumes", let peer = PeerID(String(parts[0])),
                let volume = VolumeID(String(parts[2]))
            else { return nil }
            return .report(volume, peer)
        }
        if key == networks { return .networks }
        if key == certificates { return .certificates }
        return key == clusterOptions ? .clusterOptions : nil
    }
}
