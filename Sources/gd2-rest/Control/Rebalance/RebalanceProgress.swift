import Feature
import Formats
import GlusterModel
import RESTAPI
import VolumeData

/// GlusterFS estimates the time left only after ten minutes (dht-rebalance.c,
/// `gf_defrag_get_estimates_based_on_size`). Until then, progress is the number of files that a
/// node has scanned divided by the number on its bricks.
enum RebalanceProgress {
    /// Returns nil if the nodes have stopped the task, as they do in a new epoch.
    static func measure(_ volume: Volume, _ task: VolumeTask, _ core: any VolumeCore) async
        -> TaskProgress?
    {
        let status = await RebalanceRoutes.status(of: volume, task, core)
        if status.state == RebalanceStatus.stopped, !status.nodes.isEmpty { return nil }
        let early = status.nodes.filter {
            $0.status == RebalanceStatus.running && $0.leftSeconds == "0"
        }
        let answers = await core.query(
            RebalanceCalls.files, volume.id, on: Set(early.compactMap { PeerID($0.peerID) }))
        return progress(
            status, files: answers.reduce(into: [:]) { $0["\($1.key)"] = try? $1.value.get() })
    }

    /// `files` holds the number of files on each node, by peer ID.
    static func progress(_ status: RebalanceStatus, files: [String: Int]) -> TaskProgress {
        let percents = status.nodes.map { node in
            guard node.status != RebalanceStatus.completed else { return 100 }
            let (run, left) = (Double(node.runSeconds) ?? 0, Double(node.leftSeconds) ?? 0)
            let (done, all) =
                left > 0
                ? (run, run + left) : (Double(node.lookups) ?? 0, Double(files[node.peerID] ?? 0))
            return all > 0 ? Int(min(99, 100 * done / all)) : 0
        }
        let sum = { (part: KeyPath<RebalanceNode, String>) in
            status.nodes.reduce(0) { $0 &+ (Int($1[keyPath: part]) ?? 0) }
        }
        return TaskProgress(
            percent: percents.isEmpty ? 100 : percents.reduce(0, +) / percents.count,
            text:
                "\(sum(\.files).counted("file")) moved, \(sum(\.failures)) failed, "
                + "\(sum(\.skipped)) skipped"
                + (status.state == RebalanceStatus.failed ? "; failing repeatedly" : ""))
    }
}
