import Crypto
import Feature
import Formats
import GD2Error
import GlusterModel
import HostSystem

/// What glusterd's files on one node say, in short: enough to compare the nodes.
struct NodeRecords: Hashable, Sendable, Codable {
    /// The node's id; nil: glusterd was never used here.
    var id: String?
    var opVersion: Int?
    var isRunning = false
    /// Bricks that glusterd started and that are still running. Nil from older nodes.
    var runningBricks: [BrickPath]?
    var peers: [PeerRecord] = []
    /// By name.
    var volumes: [String: VolumeCopy] = [:]
    /// How many snapshots there are of each volume.
    var snapshots: [String: Int] = [:]
    /// Of the whole cluster.
    var options: [String: String] = [:]

    static let ask = NodeQuery<Bool, NodeRecords>("glusterd-import.node")

    static let handler = NodeHandler(ask) { _, _ throws(GD2Error) in
        try await GlusterdFolder.reading { folder throws(GD2Error) in
            var records = try NodeRecords(in: folder)
            records.runningBricks = LocalGlusterd().bricks().map(\.path)
            return records
        }
    }
}

/// Another node, as this one's glusterd knows it.
struct PeerRecord: Hashable, Sendable, Codable {
    var id: String
    var names: [String]
    /// `GD_FRIEND_STATE_*` of glusterd-sm.h: 3 is a friend, 6 a rejected one.
    var state: Int
}

/// One node's copy of a volume's configuration.
struct VolumeCopy: Hashable, Sendable, Codable {
    /// Raised with each change; glusterd takes a copy with a higher one over from its peers.
    var version: Int
    /// Of the whole file; nil: the file is absent or has no volume in it.
    var digest: String?
    /// Files are being moved on this node.
    var isRebalancing: Bool
}

extension NodeRecords {
    init(in folder: GlusterdFolder) throws(GD2Error) {
        let own = try folder.record("glusterd.info")
        id = own?["UUID"]?.lowercased()
        opVersion = own?.number("operating-version")
        guard id != nil else { return }
        isRunning = GlusterdProcess.isRunning()
        options = Dictionary(
            try folder.record("options")?.lines.map { ($0.key, $0.value) } ?? []
        ) { $1 }
        for name in try folder.names(in: "peers") {
            guard let peer = try folder.record("peers/\(name)") else { continue }
            peers.append(
                PeerRecord(
                    id: peer["uuid"]?.lowercased() ?? name, names: peer.numbered("hostname"),
                    state: peer.number("state") ?? 0))
        }
        for name in try folder.volumes() { volumes[name] = try VolumeCopy(name, in: folder) }
        for snapshot in try folder.names(in: "snaps") {
            for volume in try folder.volumes(ofSnapshot: snapshot) {
                let info = try folder.record("snaps/\(snapshot)/\(volume)/info")
                guard let parent = info?["parent_volname"] else { continue }
                snapshots[parent, default: 0] += 1
            }
        }
    }
}

extension VolumeCopy {
    init(_ name: String, in folder: GlusterdFolder) throws(GD2Error) {
        let info = try folder.record("vols/\(name)/info")
        version = info?.number("version") ?? 0
        if let info, info["volume-id"] != nil {
            // The order of the lines means nothing, as to glusterd itself.
            let lines = info.lines.map { "\($0.key)=\($0.value)\n" }.sorted().joined()
            digest = SHA256.hash(data: Array(lines.utf8)).hexadecimal
        }
        // GF_DEFRAG_STATUS_STARTED of rpc/xdr/src/cli1-xdr.x.
        isRebalancing = try folder.record("vols/\(name)/node_state.info")?["status"] == "1"
    }
}
