import FeatureModel
import GD2Error

extension LegacyRecords {
    init(_ name: String, in directory: GlusterdDirectory) throws(GD2Error) {
        let record = try LegacyVolume(name, in: directory)
        try self.init(info: record.values, options: directory.record("options")?.values ?? [:])
        for snapshot in try directory.names(in: "snaps") {
            let place = "snaps/\(snapshot)"
            for volume in try directory.volumes(ofSnapshot: snapshot)
            where try directory.record("\(place)/\(volume)/info")?["parent_volname"] == name {
                try snapshots.append(
                    Snapshot(
                        name: snapshot, info: directory.record(place + "/info")?.values ?? [:],
                        volume: LegacyVolume(volume, below: place, in: directory)))
            }
        }
        for line in record.sessions { try sessions.append(Self.session(line, of: name, directory)) }
    }

    /// `NODE:ssh://[USER@]HOST::VOLUME:ID` (glusterd-geo-rep.c,
    /// `glusterd_store_secondary_in_info`).
    private static func session(_ line: String, of volume: String, _ directory: GlusterdDirectory)
        throws(GD2Error) -> LegacySession
    {
        let parts = line.split(separator: ":")
        guard parts.count == 5, let host = parts[2].dropFirst(2).split(separator: "@").last else {
            throw GD2Error(.invalid, "cannot parse geo-replication session \(line)")
        }
        func text(_ name: String) throws(GD2Error) -> String {
            String(decoding: try directory.bytes("geo-replication/\(name)") ?? [], as: UTF8.self)
        }
        let own = "\(volume)_\(host)_\(parts[3])"
        let options = try GlusterdRecord(
            parsing: Array(text(own + "/gsyncd.conf").replacing(" = ", with: "=").utf8))
        return try LegacySession(
            remote: "\(parts[2].dropFirst(2))::\(parts[3])", remoteID: String(parts[4]),
            state: text(own + "/monitor.status").filter(\.isLetter), options: options.values,
            secretKey: text("secret.pem"),
            publicKey: text("secret.pem.pub").filter { !$0.isNewline })
    }
}
