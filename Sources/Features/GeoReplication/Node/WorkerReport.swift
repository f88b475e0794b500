import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import HostSystem

/// Reads the status file that gsyncd writes for each brick (gsyncdstatus.py).
enum WorkerReport {
    static let handler = NodeHandler(GeoCalls.workers) { id, node throws(GD2Error) in
        guard let volume = await node.volume(id) else { return [] }
        var lines: [GeoCalls.WorkerLine] = []
        for session in GeoSessions(of: volume).all {
            for brick in volume.bricks(of: node.peer) {
                let file = SessionFiles(volume, node.directories).status(of: session, brick)
                var worker = GeorepWorker(
                    host: "", peerID: "\(node.peer)", brick: "\(brick.path)", status: "Stopped")
                read(fileContents(file), into: &worker)
                if session.state != .started {
                    worker.status = session.state.rawValue
                } else if volume.head.state != .started {
                    worker.status = GeorepSession.State.paused.rawValue
                } else if session.isOneTime,
                    await node.finishedTask(GeoSessions.kind, of: volume) != nil
                {
                    worker.status = "Stopped"
                } else if await !node.isOnline(session.workerKind(on: brick), of: volume) {
                    worker.status = "Faulty"
                } else if worker.status == "Active", isPassive(brick, in: session, of: volume) {
                    // The file keeps the previous worker's status until the new worker has
                    // connected to its brick, which never happens on a failed disk.
                    worker.status = "Initializing..."
                } else if worker.status == "Active" {
                    addProgress(
                        of: session, brick, SessionFiles(volume, node.directories), to: &worker)
                }
                var line = GeoCalls.WorkerLine(
                    remote: session.volumeID, brick: brick.index, worker: worker)
                let name = "trusted.glusterfs.\(volume.id).\(session.volumeID).stime"
                var position = Xattrs("\(brick.path)").read(name, atMost: 8) ?? []
                // A reset and `UNCRAWLED` in sitecustomize.py both have zero seconds.
                if position.prefix(4).allSatisfy({ $0 == 0 }) { position = [] }
                line.isUncrawled = position.isEmpty
                if volume.leaving.contains(brick.index) {
                    line.emptiedAt = await removalEnd(of: volume, node)
                    line.copiedUntil = copiedUntil(worker, on: brick)
                } else {
                    line.copiedUntil = ChangelogBacklog(brick.path).start(
                        after: position, now: Int(Date.now.timeIntervalSince1970))
                }
                lines.append(line)
            }
        }
        return lines
    }

    /// True if the session has assigned the brick's set to another brick.
    static func isPassive(_ brick: Brick, in session: GeoSession, of volume: Volume) -> Bool {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        let chosen = set.first { session.active?.contains($0.index) == true }
        return chosen != nil && chosen != brick
    }

    private static func removalEnd(of volume: Volume, _ node: any NodeTools) async -> Int? {
        guard let kind = volume.head.tasks?.first(where: { $0.value.leaving != nil })?.key else {
            return nil
        }
        return await node.finishedTask(kind, of: volume)?[TaskEnd.timeKey].flatMap { Int($0) }
    }

    /// A stopped worker reports no lag, so this falls back to its last position and the changelog
    /// index.
    private static func copiedUntil(_ worker: GeorepWorker, on brick: Brick) -> Int {
        if let lag = worker.lagSeconds { return Int(Date.now.timeIntervalSince1970) - lag }
        let index = ChangelogIndex(of: brick)
        return index.complete(after: worker.lastSynced, isIdle: index.covers(worker.lastSynced))
    }

    private static func addProgress(
        of session: GeoSession, _ brick: Brick, _ files: SessionFiles, to worker: inout GeorepWorker
    ) {
        let waiting = directoryEntries(files.received(of: session, brick))
        let complete = ChangelogIndex(of: brick).complete(
            after: worker.lastSynced,
            isIdle: worker.crawl == "Changelog Crawl" && waiting?.isEmpty == true)
        if complete > 0 {
            worker.lagSeconds = max(0, Int(Date.now.timeIntervalSince1970) - complete)
        }
        worker.checkpoint = session.options["checkpoint"].flatMap { Int($0) } ?? 0
        worker.isCheckpointDone = worker.checkpoint > 0 && complete > worker.checkpoint
    }

    /// gsyncd writes a string in numeric fields that have no value yet.
    static func read(_ json: Data?, into worker: inout GeorepWorker) {
        guard let json, let values = try? JSONDecoder().decode([String: Value].self, from: json)
        else { return }
        func number(_ key: String) -> Int { values[key]?.number ?? 0 }
        worker.status = values["worker_status"]?.text ?? "Initializing..."
        if worker.status == "N/A" || worker.status == "Created" {
            worker.status = "Initializing..."
        }
        worker.crawl = values["crawl_status"]?.text ?? worker.crawl
        worker.remoteHost = values["secondary_node"]?.text ?? ""
        worker.lastSynced = number("last_synced")
        (worker.entries, worker.data) = (number("entry"), number("data"))
        (worker.metadata, worker.failures) = (number("meta"), number("failures"))
        worker.checkpoint = number("checkpoint_time")
        worker.isCheckpointDone = values["checkpoint_completed"]?.text == "Yes"
    }

    private struct Value: Decodable {
        var text: String?
        var number: Int?

        init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            if let real = try? container.decode(Double.self) {
                number = Int(exactly: real.rounded())
            } else {
                text = try? container.decode(String.self)
                number = text.flatMap { Int($0) }
            }
        }
    }
}
