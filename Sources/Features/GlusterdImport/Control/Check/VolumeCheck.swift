import FeatureModel
import Formats
import GlusterModel
import RESTAPI

/// Finds the problems that affect the import of one volume.
struct VolumeCheck: Sendable {
    let name: String
    let copies: VolumeCopies
    /// The copy to keep.
    let record: LegacyVolume
    /// Other copies of the same version, in the order of `copies.conflicts`.
    var conflicts: [LegacyVolume] = []
    var snapshots = 0
    /// Nodes that are migrating files.
    var moving: [String] = []

    /// Excludes findings that depend on other volumes or on option validation.
    var findings: [FindingInfo] { ofCopies + ofFeatures }

    private var ofCopies: [FindingInfo] {
        var findings: [FindingInfo] = []
        for (nodes, conflict) in zip(copies.conflicts, conflicts) {
            let (here, there) = (Self.list(copies.kept), Self.list(nodes))
            let keys = record.differences(from: conflict).joined(separator: ", ")
            // If both copies are on the same number of nodes, the administrator must choose.
            let isTie = nodes.count == copies.kept.count
            findings.append(
                finding(
                    .copiesDiffer,
                    "the volume's configuration differs between \(there) and \(here) (\(keys)); "
                        + "glusterd reports this mismatch as Peer Rejected",
                    next: isTie
                        ? "check which node has the correct configuration, then stop glusterd on "
                            + "the other nodes and copy the correct "
                            + "/var/lib/glusterd/vols/\(name) to them"
                        : "the import uses the configuration on \(copies.kept[0]); check that it "
                            + "is the correct one",
                    "cat /var/lib/glusterd/vols/\(name)/info", isError: isTie))
        }
        let late = copies.behind + copies.without
        if !late.isEmpty {
            findings.append(
                finding(
                    .copyOld,
                    "the volume's configuration is missing or out of date on \(Self.list(late))",
                    next: "check that the peers are connected, "
                        + "so that glusterd can sync the configuration",
                    "gluster peer status",
                    isError: false))
        }
        return findings
    }

    /// Options that are imported as they are. Only the quota commands can change them.
    static let ofQuota: Set<String> = ["features.quota", "features.inode-quota"]

    private var ofFeatures: [FindingInfo] {
        var findings: [FindingInfo] = []
        if snapshots > 0 {
            findings.append(
                finding(
                    .snapshotsInactive,
                    "the volume's \(snapshots.counted("snapshot")) will be inactive after the "
                        + "import",
                    next: "note which snapshots you need to reactivate",
                    "gluster snapshot info volume \(name)",
                    isError: false))
        }
        if !record.sessions.isEmpty, ConvertedVolume.state(record) != .started {
            findings.append(
                finding(
                    .geoReplication,
                    "geo-replication sessions can be imported only while the volume is started",
                    next: "start the volume, or delete the sessions", "gluster volume start \(name)"
                ))
        }
        if record.number("transport-type") == 1 {
            findings.append(
                finding(
                    .rdma, "the volume uses the RDMA transport, which was removed in GlusterFS 8",
                    next: "stop the volume and switch it to TCP",
                    "gluster volume set \(name) config.transport tcp"))
        }
        if !moving.isEmpty || record.bricks.contains(where: \.isLeaving) {
            findings.append(
                finding(
                    .filesMoving, "a rebalance or brick removal is still in progress",
                    next: "check the progress, wait for the operation to finish, "
                        + "then commit any pending brick removal",
                    "gluster volume status \(name) tasks"))
        }
        return findings
    }

    func finding(
        _ code: ImportCode, _ why: String, next: String, _ command: String, isError: Bool = true
    ) -> FindingInfo {
        .volume(code, name, why, next: next, command, isError: isError)
    }

    /// Lists up to three names. A longer list is shortened to two names and a count.
    static func list(_ names: [String]) -> String {
        guard names.count > 3 else { return names.joined(separator: ", ") }
        return names.prefix(2).joined(separator: ", ") + " and \(names.count - 2) more nodes"
    }
}

extension LegacyVolume {
    /// Returns the fields that differ between two copies whose files are known to differ.
    func differences(from other: LegacyVolume) -> [String] {
        let keys = Set(values.keys).union(other.values.keys)
            .filter { values[$0] != other.values[$0] }.sorted()
        let all = keys + (bricks == other.bricks ? [] : ["brick list"])
        return all.isEmpty ? ["internal user name or password"] : all
    }
}
