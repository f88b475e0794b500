import Feature
import GD2Error
import GlusterModel

/// A volume as one node's glusterd has stored it.
struct VolumeRecord: Hashable, Sendable, Codable {
    /// Of the file `info`, without bricks and secrets.
    var values: [String: String]
    var bricks: [BrickRecord]
    var thinArbiter: BrickRecord?
    /// Its bricks know trusted clients by them.
    var credentials: TrustedCredentials?

    static let ask = NodeQuery<String, VolumeRecord>("glusterd-import.volume")

    static let handler = NodeHandler(ask) { name, _ throws(GD2Error) in
        try await GlusterdFolder.reading { folder throws(GD2Error) in
            try VolumeRecord(name, in: folder)
        }
    }

    /// The options that somebody has set: no other key has a dot in it.
    /// Omits the scrub state that `bitrot disable` leaves, which gd2 represents as unset.
    var options: [String: String] {
        values.filter {
            $0.key.contains(".") && ($0.key, $0.value) != ("features.scrub", "Inactive")
        }
    }

    /// Of geo-replication. Older versions wrote `slave1`.
    var sessions: [String] {
        values.filter { $0.key.hasPrefix("secondary") || $0.key.hasPrefix("slave") }.values.sorted()
    }

    func number(_ key: String) -> Int { values[key].flatMap { Int($0) } ?? 0 }
}

struct BrickRecord: Hashable, Sendable, Codable {
    /// Of the node; zeros for a thin arbiter.
    var node: String
    var host: String
    var path: String
    /// `gv0-client-2`.
    var id: String
    /// Its files are being moved elsewhere.
    var isLeaving: Bool
    /// For a snapshot brick, glusterd 10 stores the device and glusterd 11 stores the origin brick.
    var device: String?
    var origin: String?

    /// Old files identify the node only by host name (glusterd-store.c,
    /// `glusterd_store_retrieve_bricks`). `ids` is ``ClusterCheck/ids``.
    func peer(in ids: [String: PeerID]) -> PeerID? {
        ids[node.allSatisfy({ $0 == "0" || $0 == "-" }) ? host.lowercased() : node]
    }
}

extension VolumeRecord {
    private static func isLeftOut(_ key: String) -> Bool {
        ["username", "password"].contains(key) || key.hasPrefix("brick-")
            || key.hasPrefix("ta-brick-")
    }

    init(_ name: String, below parent: String = "vols", in folder: GlusterdFolder) throws(GD2Error)
    {
        guard !name.contains("/"), let info = try folder.record("\(parent)/\(name)/info") else {
            throw GD2Error(.notFound, "\(folder.path)/\(parent)/\(name)/info is gone")
        }
        values = Dictionary(
            info.lines.filter { !Self.isLeftOut($0.key) }
                .map { ($0.key, $0.value) }
        ) { $1 }
        bricks = []
        for file in info.numbered("brick-") {
            bricks.append(try BrickRecord("\(parent)/\(name)/bricks/\(file)", in: folder))
        }
        // glusterd applies these defaults to old files (glusterd-store.c,
        // `glusterd_store_update_volinfo` and `glusterd_store_retrieve_bricks`).
        if values["type"] == "2" {
            values["replica_count"] = info["sub_count"] ?? info["replica_count"]
        }
        values["features.limit-usage"] = nil
        for (number, position) in bricks.indices.filter({ bricks[$0].id.isEmpty }).enumerated() {
            bricks[position].id = "\(name)-client-\(number)"
        }
        if let file = info.numbered("ta-brick-").first {
            thinArbiter = try BrickRecord("\(parent)/\(name)/bricks/\(file)", in: folder)
        }
        if let username = info["username"], let password = info["password"] {
            credentials = TrustedCredentials(username: username, password: password)
        }
    }
}

extension BrickRecord {
    init(_ file: String, in folder: GlusterdFolder) throws(GD2Error) {
        guard let record = try folder.record(file), let path = record["path"],
            let host = record["hostname"]
        else { throw GD2Error(.unavailable, "\(folder.path)/\(file) is absent or damaged") }
        node = record["uuid"]?.lowercased() ?? ""
        self.host = host
        self.path = path
        id = record["brick-id"] ?? ""
        device = record["device_path"]
        origin = record["origin_path"]
        isLeaving = record["decommissioned"] == "1"
    }
}
