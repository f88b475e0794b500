import Crypto
import FeatureModel
import Formats
import GD2Error
import HostSystem
import VolumeOptions

extension LegacyNode {
    init(in directory: GlusterdDirectory) throws(GD2Error) {
        self.init()
        let own = try directory.identity()
        id = own?["UUID"]?.lowercased()
        opVersion = own?.number("operating-version")
        guard id != nil else { return }
        isRunning = GlusterdProcess.isRunning()
        options = Dictionary(
            try directory.record("options")?.lines.map { ($0.key, $0.value) } ?? []
        ) { $1 }
        groups = Self.groups(in: directory)
        for name in try directory.peers() {
            guard let peer = try directory.record("peers/\(name)") else { continue }
            peers.append(
                LegacyPeer(
                    id: peer["uuid"]?.lowercased() ?? name, names: peer.numbered("hostname"),
                    state: peer.number("state") ?? 0))
        }
        for name in try directory.volumes() {
            volumes[name] = try LegacyVolumeCopy(name, in: directory)
        }
        for snapshot in try directory.names(in: "snaps") {
            for volume in try directory.volumes(ofSnapshot: snapshot) {
                let info = try directory.record("snaps/\(snapshot)/\(volume)/info")
                guard let parent = info?["parent_volname"] else { continue }
                snapshots[parent, default: 0] += 1
            }
        }
    }

    private static let groupsMax = 100
    private static let groupBytesMax = 16 << 10

    /// `HostSurvey` lists all group files, so each group that is skipped here becomes a finding.
    private static func groups(in directory: GlusterdDirectory) -> [String: [String: String]] {
        let names = (try? directory.names(in: "groups")) ?? []
        var groups: [String: [String: String]] = [:]
        for name in names.filter({ OptionGroup.builtIn(named: $0) == nil }).prefix(groupsMax) {
            guard let bytes = try? directory.bytes("groups/\(name)"), bytes.count <= groupBytesMax
            else { continue }
            groups[name] = GlusterdRecord(parsing: bytes).values.filter { !$0.key.hasPrefix("#") }
        }
        return groups
    }
}

extension LegacyVolumeCopy {
    init(_ name: String, in directory: GlusterdDirectory) throws(GD2Error) {
        let info = try directory.record("vols/\(name)/info")
        var digest: String?
        if let info, info["volume-id"] != nil {
            // Ignore the order of the lines, as glusterd does.
            let lines = info.lines.map { "\($0.key)=\($0.value)\n" }.sorted().joined()
            digest = SHA256.hash(data: Array(lines.utf8)).hexadecimal
        }
        // GF_DEFRAG_STATUS_STARTED of rpc/xdr/src/cli1-xdr.x.
        let isRebalancing = try directory.record("vols/\(name)/node_state.info")?["status"] == "1"
        self.init(
            version: info?.number("version") ?? 0, digest: digest, isRebalancing: isRebalancing)
    }
}
