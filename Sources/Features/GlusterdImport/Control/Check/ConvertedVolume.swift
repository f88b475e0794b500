import BrickFormat
import FeatureModel
import Formats
import GlusterModel

/// A glusterd volume converted to gd2's model.
struct ConvertedVolume: Sendable {
    let volume: Volume

    /// `peers` is keyed by the node IDs in glusterd's files.
    init(
        _ name: String, _ record: LegacyVolume, peers: [String: PeerID]
    ) throws(ImportBlocker) {
        let isSnapshot = (record.values["parent_volname"] ?? "N/A") != "N/A"
        guard let id = VolumeID(record.values["volume-id"] ?? "") else {
            throw ImportBlocker("its volume ID is missing or invalid")
        }
        let layout = try Self.layout(record)
        let hasArbiter =
            if case .replicate(_, true) = layout { true } else { false }
        var bricks: [Brick] = []
        for brick in record.bricks {
            // The volume was restored from a snapshot, which glusterd mounts there at each start.
            guard isSnapshot || !brick.path.contains("/run/gluster/snaps/") else {
                throw ImportBlocker(
                    "its brick \(brick.host):\(brick.path) was restored from a snapshot, "
                        + "and gd2 cannot mount bricks restored from glusterd snapshots")
            }
            let isLast = bricks.count % layout.bricksCount == layout.bricksCount - 1
            bricks.append(
                try Self.brick(brick, in: peers, isArbiter: hasArbiter && isLast))
        }
        guard !bricks.isEmpty, bricks.count % layout.bricksCount == 0 else {
            throw ImportBlocker(
                "its brick count (\(bricks.count)) is not a positive multiple of its replica "
                    + "or disperse count (\(layout.bricksCount))"
            )
        }
        guard Set(bricks.map(\.index)).count == bricks.count else {
            throw ImportBlocker("two of its bricks have the same brick-id")
        }
        let topology = Topology(
            layout: layout, bricks: bricks, thinArbiter: try Self.thinArbiter(record, in: peers))
        var head = VolumeHead(
            id: id,
            name: try Self.readable { () throws(VolumeNameError) in
                try VolumeName(validating: name)
            }, state: Self.state(record), generation: 1, bricksCount: bricks.count, digest: "")
        head.credentials = record.credentials
        if record.values["features.quota"] != nil {
            let isOn = record.values["features.quota"] == "on"
            head.tasks = [
                QuotaLimits.feature: VolumeTask(
                    id: "\(record.number("quota-version"))",
                    command: isOn ? QuotaLimits.isCounted : "none", startedMs: 0, for: topology)
            ]
        }
        volume = Volume(head: head, topology: topology, options: record.options)
    }

    /// `GLUSTERD_STATUS_*` of glusterd.h.
    static func state(_ record: LegacyVolume) -> VolumeState {
        switch record.number("status") {
        case 1: .started
        case 2: .stopped
        default: .created
        }
    }

    /// `GF_CLUSTER_TYPE_*` of rpc/xdr/src/cli1-xdr.x: 0 distribute, 1 stripe, 2 replicate, 3 both,
    /// 4 disperse, 5 tier. GlusterFS 6 dropped stripe and tier.
    private static func layout(_ record: LegacyVolume) throws(ImportBlocker) -> SubvolumeLayout {
        guard let type = record.values["type"].flatMap({ Int($0) }) else {
            throw ImportBlocker("its volume type is missing or invalid")
        }
        switch type {
        case 0: return .distribute
        case 2:
            // `replica 3 arbiter 1` counts the arbiter as a replica.
            let arbiters = record.number("arbiter_count")
            let copies = record.number("replica_count") - arbiters
            guard (2...SubvolumeLayout.copiesMax).contains(copies), arbiters < 2 else {
                throw ImportBlocker(
                    "its layout of \(copies.counted("replica")) and "
                        + "\(arbiters.counted("arbiter")) is not supported"
                )
            }
            return .replicate(copies: copies, arbiter: arbiters == 1)
        case 4:
            let bricks = record.number("disperse_count")
            let redundancy = record.number("redundancy_count")
            if let why = SubvolumeLayout.advice(onDisperse: bricks, redundancy: redundancy) {
                throw ImportBlocker(why)
            }
            return .disperse(bricks: bricks, redundancy: redundancy)
        case 1, 3: throw ImportBlocker("it uses striping, which was removed in GlusterFS 6")
        case 5: throw ImportBlocker("it uses tiering, which was removed in GlusterFS 6")
        default: throw ImportBlocker("it has an unknown volume type (\(type))")
        }
    }

    private static func brick(
        _ record: LegacyBrick, in peers: [String: PeerID], isArbiter: Bool
    ) throws(ImportBlocker) -> Brick {
        guard let peer = record.peer(in: peers) else {
            throw ImportBlocker(
                "its brick \(record.host):\(record.path) is not on a reachable gd2 node")
        }
        guard let index = record.id.split(separator: "-").last.flatMap({ Int($0) }) else {
            throw ImportBlocker(
                "its brick \(record.host):\(record.path) has no brick-id in "
                    + "glusterd's configuration")
        }
        let path = try readable { () throws(BrickPathError) in
            try BrickPath(validating: record.path)
        }
        var generator = SystemRandomNumberGenerator()
        return Brick(
            id: BrickID(using: &generator), peer: peer, path: path, index: index,
            isArbiter: isArbiter)
    }

    /// glusterd records no node for a thin arbiter, because its host runs it independently.
    private static func thinArbiter(
        _ record: LegacyVolume, in peers: [String: PeerID]
    ) throws(ImportBlocker) -> ThinArbiter? {
        guard let arbiter = record.thinArbiter else { return nil }
        return .elsewhere(
            host: arbiter.host,
            path: try readable { () throws(BrickPathError) in
                try BrickPath(validating: arbiter.path)
            })
    }

    private static func readable<Value, Failure: Error>(
        _ body: () throws(Failure) -> Value
    ) throws(ImportBlocker) -> Value {
        do { return try body() } catch { throw ImportBlocker("\(error)") }
    }
}

/// Why a volume cannot be imported, as a clause that can follow its name and a colon.
struct ImportBlocker: Error, Hashable {
    let why: String

    init(_ why: String) { self.why = why }
}
