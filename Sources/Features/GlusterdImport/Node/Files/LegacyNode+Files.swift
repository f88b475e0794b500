import Crypto
import FeatureModel
import Formats
import GD2Error
import HostSystem

extension LegacyNode {
    init(in folder: GlusterdFolder) throws(GD2Error) {
        self.init()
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
                LegacyPeer(
                    id: peer["uuid"]?.lowercased() ?? name, names: peer.numbered("hostname"),
                    state: peer.number("state") ?? 0))
        }
        for name in try folder.volumes() { volumes[name] = try LegacyVolumeCopy(name, in: folder) }
        for snapshot in try folder.names(in: "snaps") {
            for volume in try folder.volumes(ofSnapshot: snapshot) {
                let info = try folder.record("snaps/\(snapshot)/\(volume)/info")
                guard let parent = info?["parent_volname"] else { continue }
                snapshots[parent, default: 0] += 1
            }
        }
    }
}

extension LegacyVolumeCopy {
    init(_ name: String, in folder: GlusterdFolder) throws(GD2Error) {
        let info = try folder.record("vols/\(name)/info")
        var digest: String?
        if let info, info["volume-id"] != nil {
            // Ignore the order of the lines, as glusterd does.
            let lines = info.lines.map { "\($0.key)=\($0.value)\n" }.sorted().joined()
            digest = SHA256.hash(data: Array(lines.utf8)).hexadecimal
        }
        // GF_DEFRAG_STATUS_STARTED of rpc/xdr/src/cli1-xdr.x.
        let isRebalancing = try folder.record("vols/\(name)/node_state.info")?["status"] == "1"
        self.init(
            version: info?.number("version") ?? 0, digest: digest, isRebalancing: isRebalancing)
    }
}
