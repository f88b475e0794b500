import FeatureModel
import GlusterModel
import RESTAPI

/// What stands against the import of one volume.
struct VolumeCheck: Sendable {
    let name: String
    let copies: VolumeCopies
    /// The copy to keep.
    let record: LegacyVolume
    /// Other copies of the same version, in the order of `copies.rivals`.
    var rivals: [LegacyVolume] = []
    var snapshots = 0
    /// Nodes on which files are being moved.
    var moving: [String] = []

    /// Without what depends on other volumes and options.
    var findings: [FindingInfo] { ofCopies + ofFeatures }

    private var ofCopies: [FindingInfo] {
        var findings: [FindingInfo] = []
        for (nodes, rival) in zip(copies.rivals, rivals) {
            let (here, there) = (Self.list(copies.kept), Self.list(nodes))
            let keys = record.differences(from: rival).joined(separator: ", ")
            // Where as many nodes have the one as the other, only people can tell.
            let isTie = nodes.count == copies.kept.count
            findings.append(
                finding(
                    .copiesDiffer,
                    "the copy on \(there) differs from that on \(here) in \(keys), and glusterd "
                        + "rejects such a peer",
                    next: isTie
                        ? "find out which is right, and copy its folder to the other nodes while "
                            + "glusterd is stopped"
                        : "keep the copy of \(copies.kept[0]), if nothing in the other is right",
                    "cat /var/lib/glusterd/vols/\(name)/info", isError: isTie))
        }
        let late = copies.behind + copies.without
        if !late.isEmpty {
            findings.append(
                finding(
                    .copyOld, "\(Self.list(late)) have not got its newest configuration",
                    next: "connect them: glusterd then copies it", "gluster peer status",
                    isError: false))
        }
        return findings
    }

    /// Options that come along, and that only their feature's command changes.
    static let ofQuota: Set<String> = ["features.quota", "features.inode-quota"]

    private var ofFeatures: [FindingInfo] {
        var findings: [FindingInfo] = []
        if snapshots > 0 {
            findings.append(
                finding(
                    .snapshotsInactive, "its snapshots (\(snapshots)) come along deactivated",
                    next: "note those to activate again", "gluster snapshot info volume \(name)",
                    isError: false))
        }
        if !record.sessions.isEmpty, ConvertedVolume.state(record) != .started {
            findings.append(
                finding(
                    .geoReplication, "its geo-replication only comes along while it is started",
                    next: "start it, or delete the sessions", "gluster volume start \(name)"))
        }
        if record.number("transport-type") == 1 {
            findings.append(
                finding(
                    .rdma, "its clients use RDMA, which GlusterFS 8 dropped",
                    next: "stop it and change that",
                    "gluster volume set \(name) config.transport tcp"))
        }
        if !moving.isEmpty || record.bricks.contains(where: \.isLeaving) {
            findings.append(
                finding(
                    .filesMoving, "a rebalance or the removal of bricks has not ended",
                    next: "wait for its end, and commit a removal",
                    "gluster volume status \(name) tasks"))
        }
        return findings
    }

    func finding(
        _ code: ImportCode, _ why: String, next: String, _ command: String, isError: Bool = true
    ) -> FindingInfo {
        .volume(code, name, why, next: next, command, isError: isError)
    }

    /// At most three, and how many more.
    static func list(_ names: [String]) -> String {
        guard names.count > 3 else { return names.joined(separator: ", ") }
        return names.prefix(2).joined(separator: ", ") + " and \(names.count - 2) more nodes"
    }
}

extension LegacyVolume {
    /// In what the two, whose files are not alike, differ.
    func differences(from other: LegacyVolume) -> [String] {
        let keys = Set(values.keys).union(other.values.keys)
            .filter { values[$0] != other.values[$0] }.sorted()
        let all = keys + (bricks == other.bricks ? [] : ["its bricks"])
        return all.isEmpty ? ["its user name or password"] : all
    }
}
