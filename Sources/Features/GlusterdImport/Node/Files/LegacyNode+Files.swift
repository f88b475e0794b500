import Crypto
import FeatureModel
import Formats
import GD2Error
import HostSystem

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
