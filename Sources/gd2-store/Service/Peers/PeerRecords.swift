import GlusterModel
import Membership
import Networks
import StoreAPI
import StoreMirror
import StoreSchema

/// The peers, members and CAs in one view of the store. Unreadable records are omitted.
struct PeerRecords: Sendable {
    var peers: [PeerID: Peer] = [:]
    /// Removed peers. They may have rejoined since.
    var removed: Set<PeerID> = []
    var leaving: Set<PeerID> = []
    /// By the fingerprint of the token's key.
    var tokens: [String: StoredToken] = [:]
    var members = StoredMembers(members: [])
    /// The current or most recent CA rotation.
    var rotation: StoredCARotation?
    /// Set while a CA rotation has been requested but has not started.
    var rotationRequest: StoredRotationRequest?
    /// The node whose member the CA rotation is restarting, or restarted last.
    var restartSlot: PeerID?
    /// The peers that were given CA keys.
    var holders: [PeerID: KeyHolder] = [:]
    /// Removed peers whose keys may still be valid.
    var removedHolders: [PeerID: StoredRemovedHolder] = [:]
    /// The store's schema version, or nil if the view does not have it.
    var schemaVersion: Int?
    var epoch: Epoch?
    /// What the programs of each peer last reported.
    var builds: [PeerID: [String: BuildReport]] = [:]
    /// Each peer's address in the server network.
    var backAddresses: [PeerID: String] = [:]

    /// For each peer with a live lease, the revision at which it checked in.
    var checkIns: [PeerID: Int64] = [:]

    init() {}

    /// `known` holds earlier records and the keys that have changed since. Per-peer records are
    /// decoded only for those keys.
    init(
        _ values: MirroredValues, _ keys: StoreKeys,
        known: (records: PeerRecords, changed: [String])? = nil
    ) {
        let changed = known?.changed
        /// Returns nil if the part must be decoded again.
        func old<Part>(_ part: KeyPath<PeerRecords, Part>, below prefix: String) -> Part? {
            changed?.contains { $0.hasPrefix(prefix) } == false
                ? known?.records[keyPath: part] : nil
        }
        func each<Record>(
            below prefix: String, _ part: KeyPath<PeerRecords, [PeerID: Record]>,
            _ read: (KeyValue) -> Record?
        ) -> [PeerID: Record] {
            var all = known?.records[keyPath: part] ?? [:]
            for key in changed ?? values.below(prefix).map(\.key) where key.hasPrefix(prefix) {
                guard let id = PeerID(String(key.dropFirst(prefix.count))) else { continue }
                all[id] = values[key].flatMap(read)
            }
            return all
        }
        func record<Record: Decodable>(_ key: String, _ type: Record.Type) -> Record? {
            values[key].flatMap { try? RecordCoding.decode(type, from: $0.value) }
        }
        func ids(below prefix: String) -> [(PeerID, KeyValue)] {
            values.below(prefix).compactMap { value in
                PeerID(String(value.key.dropFirst(prefix.count))).map { ($0, value) }
            }
        }
        func records<Record: Decodable>(
            below prefix: String, _ type: Record.Type
        ) -> [PeerID: Record] {
            ids(below: prefix).reduce(into: [:]) { all, found in
                all[found.0] = try? RecordCoding.decode(type, from: found.1.value)
            }
        }
        peers = each(below: keys.peers, \.peers) {
            try? RecordCoding.decode(Peer.self, from: $0.value)
        }
        builds = each(below: keys.builds, \.builds) {
            try? RecordCoding.decode(StoredBuilds.self, from: $0.value).programs
        }
        checkIns = each(below: keys.alive, \.checkIns) { $0.createRevision }
        removed =
            old(\.removed, below: keys.removedPeers) ?? Set(ids(below: keys.removedPeers).map(\.0))
        leaving =
            old(\.leaving, below: keys.leavingPeers) ?? Set(ids(below: keys.leavingPeers).map(\.0))
        tokens =
            old(\.tokens, below: keys.tokens)
            ?? values.below(keys.tokens).reduce(into: [:]) { tokens, value in
                tokens[String(value.key.dropFirst(keys.tokens.count))] = try? RecordCoding.decode(
                    StoredToken.self, from: value.value)
            }
        members = record(keys.members, StoredMembers.self) ?? members
        rotation = record(keys.authorities, StoredCARotation.self)
        rotationRequest = record(keys.rotationRequest, StoredRotationRequest.self)
        restartSlot = record(keys.restartSlot, StoredMemberTurn.self)?.peer
        holders =
            old(\.holders, below: keys.keyHolders)
            ?? records(below: keys.keyHolders, StoredKeyHolder.self).mapValues(\.holder)
        removedHolders =
            old(\.removedHolders, below: keys.removedHolders)
            ?? records(below: keys.removedHolders, StoredRemovedHolder.self)
        schemaVersion = record(keys.schemaVersion, StoredSchemaVersion.self)?.version
        epoch = record(keys.epoch, StoredEpoch.self)?.epoch
        let networks = NetworkMap(
            record(keys.networks, StoredNetworks.self)?.networks ?? [])
        if let back = networks.back {
            let isSame = old(\.backAddresses, below: keys.networks) != nil
            backAddresses =
                (isSame ? old(\.backAddresses, below: keys.peers) : nil)
                ?? peers.compactMapValues { networks.anyAddress(of: $0, in: back)?.description }
        }
    }
}
