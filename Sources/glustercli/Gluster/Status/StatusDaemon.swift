import RESTAPI

/// The daemons that `volume status` lists, in glusterd's order. The raw value is the daemon's kind.
enum StatusDaemon: String, CaseIterable {
    case snapd, shd, quotad, bitd, scrub

    var title: String {
        switch self {
        case .snapd: "Snapshot Daemon"
        case .shd: "Self-heal Daemon"
        case .quotad: "Quota Daemon"
        case .bitd: "Bitrot Daemon"
        case .scrub: "Scrubber Daemon"
        }
    }

    /// Returns why the volume does not use the daemon, or nil if it does (GlusterFS
    /// xlators/mgmt/glusterd/src/glusterd-op-sm.c, `glusterd_op_stage_status_volume`).
    func absence(from volume: VolumeInfo) -> String? {
        func missing(_ option: String, _ feature: String) -> String? {
            volume.options[option] == "on"
                ? nil : "Volume \(volume.name) does not have \(feature) enabled"
        }
        switch self {
        case .snapd: return missing("features.uss", "uss")
        case .quotad: return missing("features.quota", "quota")
        case .bitd: return missing("features.bitrot", "bitrot")
        case .scrub:
            return missing("features.bitrot", "bitrot").map {
                "\($0). Scrubber will be enabled automatically if bitrot is enabled"
            }
        case .shd:
            guard volume.type != .distribute else {
                return "Volume \(volume.name) is not Self-heal compatible"
            }
            let prefix = volume.disperseCount == nil ? "cluster." : "cluster.disperse-"
            return volume.options["\(prefix)self-heal-daemon"] == "off"
                ? "Self-heal Daemon is disabled for volume \(volume.name)" : nil
        }
    }
}
