import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import RebalanceAPI

/// GlusterFS estimates the time left only after ten minutes (dht-rebalance.c,
/// `gf_defrag_get_estimates_based_on_size`). Until then, the files that a node has scanned are
/// compared with those on its bricks.
enum RebalanceProgress {
    /// Roughly how many files the node's bricks have.
    static let files = NodeQuery<VolumeID, Int>("rebalance.files")

    static let handler = NodeHandler(files) { id, node throws(GD2Error) in
        let bricks = try await node.knownVolume(id).bricks(of: node.peer)
        return await blocking(within: .seconds(2)) { bricks.map { estimate($0.path) }.reduce(0, +) }
            ?? 0
    }

    static func measure(_ volume: Volume, _ task: VolumeTask, _ core: any VolumeCore) async
        -> TaskProgress
    {
        let status = await RebalanceRoutes.status(of: volume, task, core)
        let early = status.nodes.filter {
            $0.status == RebalanceStatus.running && $0.leftSeconds == "0"
        }
        let answers = await core.query(
            files, volume.id, on: Set(early.compactMap { PeerID($0.peerID) }))
        return progress(
            status, files: answers.reduce(into: [:]) { $0["\($1.key)"] = try? $1.value.get() })
    }

    /// `files`: by the nodes' ids.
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
                "\(sum(\.files)) files moved, \(sum(\.failures)) failed, \(sum(\.skipped)) skipped"
                + (status.state == RebalanceStatus.failed ? "; failing repeatedly" : ""))
    }

    /// Each file has a link `.glusterfs/XX/YY/ID`, and ids are random, so a few of these folders
    /// stand for all.
    static func estimate(_ brick: BrickPath) -> Int {
        let (folders, enough) = (65_536, 200)
        let hex = { (byte: Int) in String(byte | 0x100, radix: 16).dropFirst() }
        var (count, read) = (0, 0)
        while count < enough, read < folders / 16 {
            defer { read += 1 }
            let path = "\(brick)/.glusterfs/\(hex(read >> 8))/\(hex(read & 0xff))"
            guard let folder = logged("opendir", path, DirectoryReader(path)) else { continue }
            for entry in folder where entry.type == DT_REG { count += 1 }
        }
        return count * folders / read
    }
}
