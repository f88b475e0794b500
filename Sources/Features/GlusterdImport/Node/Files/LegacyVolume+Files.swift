import FeatureModel
import GD2Error
import GlusterModel

extension LegacyVolume {
    private static func isLeftOut(_ key: String) -> Bool {
        ["username", "password"].contains(key) || key.hasPrefix("brick-")
            || key.hasPrefix("ta-brick-")
    }

    init(_ name: String, below parent: String = "vols", in directory: GlusterdDirectory)
        throws(GD2Error)
    {
        guard !name.contains("/"), let info = try directory.record("\(parent)/\(name)/info") else {
            throw GD2Error(.notFound, "\(directory.path)/\(parent)/\(name)/info does not exist")
        }
        self.init()
        values = Dictionary(
            info.lines.filter { !Self.isLeftOut($0.key) }
                .map { ($0.key, $0.value) }
        ) { $1 }
        for file in info.numbered("brick-") {
            bricks.append(try LegacyBrick("\(parent)/\(name)/bricks/\(file)", in: directory))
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
            thinArbiter = try LegacyBrick("\(parent)/\(name)/bricks/\(file)", in: directory)
        }
        if let username = info["username"], let password = info["password"] {
            credentials = TrustedCredentials(username: username, password: password)
        }
    }
}

extension LegacyBrick {
    init(_ file: String, in directory: GlusterdDirectory) throws(GD2Error) {
        guard let record = try directory.record(file), let path = record["path"],
            let host = record["hostname"]
        else { throw GD2Error(.unavailable, "\(directory.path)/\(file) is missing or corrupt") }
        self.init(
            node: record["uuid"]?.lowercased() ?? "", host: host, path: path,
            id: record["brick-id"] ?? "", isLeaving: record["decommissioned"] == "1")
        device = record["device_path"]
        origin = record["origin_path"]
    }
}
