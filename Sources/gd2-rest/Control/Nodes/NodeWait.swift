import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// Uses the nodes' reports to check whether they have applied a volume's head.
struct NodeWait: Sendable {
    var volume: Volume
    /// The revision at which the head was written.
    var revision: Int64
    /// The nodes that are known to be unreachable. They apply the change when they return.
    var unreachable: Set<PeerID> = []

    var peers: Set<PeerID> { Set(volume.topology.allBricks.map(\.peer)) }

    /// True once every reachable node has converged or reported a failure.
    func isOver(_ view: MirrorView) -> Bool {
        // Even if all nodes are unreachable, wait for the mirror to include the write.
        guard view.revision >= revision else { return false }
        return peers.subtracting(unreachable).allSatisfy { peer in
            guard let report = report(peer, view), report.headRevision >= revision else {
                return false
            }
            return report.converged || report.bricks.contains { $0.phase == .failed }
        }
    }

    func isDone(_ peer: PeerID, _ view: MirrorView) -> Bool {
        report(peer, view).map { $0.headRevision >= revision && $0.converged } ?? false
    }

    /// Returns the names of the unreachable nodes that have not applied the change.
    func left(_ view: MirrorView) -> [String] {
        let names = ClusterNames(view: view)
        return unreachable.filter { !isDone($0, view) }.map(names.name).sorted()
    }

    /// Describes what has not converged on the reachable nodes. Empty if everything has.
    func missing(_ view: MirrorView) -> [String] {
        let names = ClusterNames(view: view)
        return peers.subtracting(unreachable).flatMap { peer -> [String] in
            guard let report = report(peer, view), report.headRevision >= revision else {
                let name = names.name(of: peer)
                return [
                    "node \(name) has not confirmed the change "
                        + "(see systemctl status gd2-brickd on \(name))"
                ]
            }
            guard !report.converged else { return [] }
            let wanted: BrickReport.Phase = volume.head.state == .started ? .online : .offline
            return report.bricks.filter { $0.phase != wanted }.map { brick in
                let what =
                    brick.index < 0
                    ? brick.daemon ?? "self-heal daemon" : "brick \(brick.path)"
                let why = brick.message.isEmpty ? "" : " (\(brick.message))"
                let state =
                    brick.phase == .failed ? "failed to start" : "is \(brick.phase.rawValue)"
                return "\(what) on \(names.name(of: peer)) \(state)\(why)"
            }
        }
    }

    /// Returns nil if all reachable nodes have converged.
    func failure(_ view: MirrorView) -> GD2Error? {
        let missing = missing(view)
        guard !missing.isEmpty else { return nil }
        let bricks = peers.compactMap { report($0, view) }.filter { $0.headRevision >= revision }
            .flatMap(\.bricks)
        let hasFailed = bricks.contains { $0.index >= 0 && $0.phase == .failed }
        var fields = hasFailed ? ["reason": "brick-failed"] : [:]
        if hasFailed, let identity = view.identity {
            // Lets the caller undo this change only if no other has followed it.
            fields["etag"] = EntityTags.tag(identity.epoch, [revision])
        }
        return GD2Error(
            .timedOut,
            "volume \(volume.name) is \(verb), but not on all nodes: "
                + missing.sorted().joined(separator: "; "),
            fields: fields)
    }

    var verb: String { volume.head.state == .started ? "started" : "stopped" }

    private func report(_ peer: PeerID, _ view: MirrorView) -> VolumeReport? {
        guard let key = view.identity?.keys.volumeReport(volume.id, by: peer),
            let value = view.values[key]
        else { return nil }
        return try? RecordCoding.decode(VolumeReport.self, from: value.value)
    }
}
