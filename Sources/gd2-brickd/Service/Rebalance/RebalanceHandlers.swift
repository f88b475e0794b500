import CoreFoundation
import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import VolumeData

/// Handles ``RebalanceCalls``.
enum RebalanceHandlers {
    static let all = [
        NodeHandler(RebalanceCalls.status) { wanted, node throws(GD2Error) in
            await report(of: try await volume(wanted, node), node)
        },
        NodeHandler(MigrationCalls.isRunning) { id, node throws(GD2Error) in
            let volume = try await node.knownVolume(id)
            // A failed process is restarted.
            return [.running, .failed].contains(await report(of: volume, node).state)
        },
        NodeHandler(RebalanceCalls.stop) { wanted, node throws(GD2Error) in
            try await stop(try await volume(wanted, node), node)
            return true
        },
        NodeHandler(RebalanceCalls.left) { leaving, node throws(GD2Error) in
            let volume = try await node.knownVolume(leaving.volume)
            let bricks = volume.bricks(of: node.peer).filter { leaving.bricks.contains($0.index) }
            return try await leftFiles(on: bricks, within: RebalanceLimits.search)
        },
        NodeHandler(RebalanceCalls.ended) { end, node throws(GD2Error) in
            guard let volume = await node.volume(ofVolfiles: end.volume) else { return false }
            // A run fails if all bricks of a set are offline. gd2-brickd then restarts it.
            let report = RebalanceReport(end.answer)
            var earlier = EarlierRuns(of: volume)
            let repeats = await mustRepeat(volume, report, on: node.peer) && earlier.mayRepeat
            guard report.state != .failed, !repeats else {
                earlier.add(report)
                earlier.save(for: volume)
                // A heal can leave a hidden hard link to a file, which DHT then counts as moved
                // without moving it. The next index heal removes the link (afr-self-heald.c,
                // `afr_cleanup_anon_inode_dir`). If this request fails, the next run retries it.
                if repeats, SelfHealDaemon.isOn(volume) {
                    _ = try? await HealHandlers.heal(volume, node)
                }
                return false
            }
            var answer = earlier.total(with: end.answer)
            answer[TaskEnd.timeKey] = "\(time(nil))"
            try await node.finishTask(RebalanceDaemon.kind, of: volume, answer: answer)
            return true
        },
        NodeHandler(RebalanceCalls.files) { id, node throws(GD2Error) in
            let bricks = try await node.knownVolume(id).bricks(of: node.peer)
            return await blocking(within: .seconds(2)) {
                bricks.map { estimateFiles(on: $0.path) }.reduce(0, +)
            } ?? 0
        },
    ]

    /// Whether a brick that is being removed still has files. A run can miss files if clients
    /// change a directory while it is being read. Repeating a run that moved no files would not
    /// help.
    static func mustRepeat(
        _ volume: Volume, _ report: RebalanceReport, on peer: PeerID
    ) async -> Bool {
        guard report.state == .completed, report.numbers["files", default: 0] > 0,
            let leaving = volume.head.tasks?[RebalanceDaemon.kind]?.leaving
        else { return false }
        let bricks = volume.bricks(of: peer).filter { leaving.contains($0.index) }
        let left = try? await leftFiles(on: bricks, within: RebalanceLimits.finalScanTime)
        return left?.contains { $0.first != nil } == true
    }

    private static func leftFiles(
        on bricks: [Brick], within limit: Duration
    ) async throws(GD2Error) -> [LeftFiles] {
        let end = ContinuousClock.now + limit
        let found = await blocking(within: RebalanceLimits.searchWait) {
            Result { () throws(GD2Error) in
                try bricks.map { brick throws(GD2Error) in
                    try LeftFiles(on: brick.path, until: end)
                }
            }
        }
        guard let found else { throw GD2Error(.unavailable, "a brick's disk is not responding") }
        return try found.get()
    }

    /// Each file has a link `.glusterfs/XX/YY/ID`. GFIDs are random, so a few of these directories
    /// are a representative sample.
    private static func estimateFiles(on brick: BrickPath) -> Int {
        let (directories, enough) = (65_536, 200)
        let hex = { (byte: Int) in String(byte | 0x100, radix: 16).dropFirst() }
        var (count, read) = (0, 0)
        while count < enough, read < directories / 16 {
            defer { read += 1 }
            let path = "\(brick)/.glusterfs/\(hex(read >> 8))/\(hex(read & 0xff))"
            guard let directory = logged("opendir", path, DirectoryReader(path)) else { continue }
            for entry in directory where entry.type == DT_REG { count += 1 }
        }
        return count * directories / read
    }

    /// Just after a restart, a node may have a stale view that contains a different rebalance.
    private static func volume(
        _ wanted: WantedRebalance, _ node: any NodeTools
    ) async throws(GD2Error) -> Volume {
        guard let volume = await node.volume(wanted.volume),
            volume.head.tasks?[RebalanceDaemon.kind]?.id == wanted.task
        else {
            throw GD2Error(
                .unavailable, "the rebalance has not started on this node yet; try again")
        }
        return volume
    }

    private static func report(of volume: Volume, _ node: any NodeTools) async -> RebalanceReport {
        if let answer = await node.finishedTask(RebalanceDaemon.kind, of: volume) {
            return finalReport(answer, of: volume, node)
        }
        guard RebalanceDaemon().task(of: volume) != nil else {
            return RebalanceReport(state: .stopped)
        }
        if let report = DirectoryWalks.report(of: volume, hasEnded: false, node) { return report }
        let current: RebalanceReport
        do { current = RebalanceReport(try await call(.status, volume, node)) } catch {
            current = RebalanceReport(state: .running, message: error.message)
        }
        let log =
            "\(node.directories.logs)/\(RebalanceDaemon().logName)-\(volume.head.volfileName).log"
        return EarlierRuns(of: volume).report(with: current, log: log)
    }

    /// The process reports completion even if it could not read a directory.
    private static func finalReport(
        _ answer: [String: String], of volume: Volume, _ node: any NodeTools
    ) -> RebalanceReport {
        var report = RebalanceReport(answer)
        guard report.state == .completed else { return report }
        let isStopped = RebalanceDaemon().task(of: volume) == nil
        if !isStopped, let work = DirectoryWalks.report(of: volume, hasEnded: true, node) {
            (report.state, report.message) = (work.state, work.message)
        } else if let path = answer[DirectoryWalks.unreadableKey] {
            report.state = isStopped ? .stopped : .failed
            report.message =
                "cannot read directory \(path.debugDescription) (I/O error); check it for "
                + "split-brain, then start the migration again"
        }
        return report
    }

    /// Waits briefly for the process to finish the file that it is migrating.
    private static func stop(_ volume: Volume, _ node: any NodeTools) async throws(GD2Error) {
        let kind = RebalanceDaemon.kind
        guard await node.finishedTask(kind, of: volume) == nil else { return }
        var answer = try await call(.stop, volume, node)
        for _ in 0..<RebalanceLimits.stopPolls {
            guard await node.finishedTask(kind, of: volume) == nil else { return }
            do { try await Task.sleep(for: RebalanceLimits.stopPoll) } catch { break }
        }
        answer["status"] = "2"
        try await node.finishTask(
            kind, of: volume, answer: EarlierRuns(of: volume).total(with: answer))
    }

    /// `gf_defrag_cmd`.
    private enum Call: Int {
        case stop = 2
        case status = 3
    }

    /// `GLUSTERD_BRICK_XLATOR_DEFRAG`.
    private static let defragOperation: UInt32 = 6

    private static func call(
        _ call: Call, _ volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> [String: String] {
        try await node.callDaemon(
            RebalanceDaemon.kind, of: volume, operation: defragOperation,
            name: "\(volume.head.volfileName)-dht", input: ["rebalance-command": "\(call.rawValue)"]
        )
    }
}
