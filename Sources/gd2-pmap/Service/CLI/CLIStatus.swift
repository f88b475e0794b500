import GlusterModel
import GlusterRPC
import StoreMirror

/// Builds `volume status` from the nodes' reports. Like glusterd, it omits the processes of
/// unreachable nodes.
struct CLIStatus {
    private typealias Entry = [String: String]

    /// The daemons that the CLI recognizes, in glusterd's order, with their `gf_cli_status_type`.
    private static let daemons: [(kind: String, title: String, flag: Int)] = [
        ("snapd", "Snapshot Daemon", 0x4000), ("shd", "Self-heal Daemon", 0x1000),
        ("bitd", "Bitrot Daemon", 0x8000), ("scrub", "Scrubber Daemon", 0x10000),
        ("quotad", "Quota Daemon", 0x2000),
    ]
    private static let rebalance = "rebalance"

    let view: CLIView
    let volume: Volume
    /// The nodes whose reports are current.
    let live: Set<PeerID>
    /// The kind of each daemon, by the title that reports use.
    let daemonKinds: [String: String]

    func values(for request: CLIRequest.Status) throws -> [String: String] {
        var bricks = request.daemonFlag == 0 ? volume.topology.bricks : []
        if let wanted = request.brick {
            bricks = bricks.filter { names(of: $0).contains(wanted) }
            if bricks.isEmpty { throw CLIFailure("No brick \(wanted) in volume \(volume.name)") }
        }
        let brickRows = bricks.compactMap { row(of: $0) }
        let daemonRows = request.brick == nil ? rows(ofDaemons: request.daemonFlag) : []
        let all = brickRows + daemonRows
        guard !all.isEmpty || request.isTasksOnly else {
            throw CLIFailure(
                "cannot get the status of volume \(volume.name): "
                    + "no reachable node has the requested bricks or daemons; "
                    + "run glustercli doctor on any cluster node")
        }
        var values = tasks
        values["volname"] = "\(volume.name)"
        values["type"] = CLIView.numbers(of: volume.topology)["type"]?.description
        values["hot_brick_count"] = "-1"
        values["count"] = "\(all.count)"
        values["brick-index-max"] = "\(brickRows.count - 1)"
        values["other-count"] = "\(daemonRows.count)"
        for (number, row) in all.enumerated() { values.add(row, below: "brick\(number)") }
        return values
    }

    private func names(of brick: Brick) -> [String] {
        let hosts: [String] = view.cluster.peers[brick.peer].map { $0.addresses + [$0.name] } ?? []
        return hosts.map { "\($0):\(brick.path)" } + [view.name(of: brick, in: volume)]
    }

    /// Returns nil if the state of the node's processes is unknown.
    private func reports(of node: PeerID) -> [BrickReport]? {
        guard live.contains(node), view.cluster.peers[node]?.isUnderGlusterd == false else {
            return nil
        }
        return view.cluster.reports[volume.id]?[node]?.bricks
    }

    private func report(ofDaemon kind: String, on node: PeerID) -> BrickReport? {
        reports(of: node)?.first { report in
            guard report.index == -1 else { return false }
            guard let title = report.daemon else { return kind == "shd" }
            return daemonKinds[title] == kind
        }
    }

    private func row(of brick: Brick) -> Entry? {
        guard let reports = reports(of: brick.peer) else { return nil }
        return Self.row(
            view.host(of: brick.peer, for: volume), "\(brick.path)", brick.peer,
            reports.first { $0.index == brick.index })
    }

    /// `flag` selects one kind of daemon, or all kinds if it is 0.
    private func rows(ofDaemons flag: Int) -> [Entry] {
        let others = live.subtracting([view.own]).sorted()
        var rows: [Entry] = []
        for node in [view.own] + others {
            let host = node == view.own ? "localhost" : view.host(of: node, for: volume)
            for daemon in Self.daemons where flag == 0 || flag == daemon.flag {
                guard let found = report(ofDaemon: daemon.kind, on: node) else { continue }
                rows.append(Self.row(daemon.title, host, node, found))
            }
        }
        return rows
    }

    /// For a daemon, the CLI expects its title in `hostname` and its host in `path`.
    private static func row(
        _ hostname: String, _ path: String, _ node: PeerID, _ report: BrickReport?
    ) -> Entry {
        var row = ["hostname": hostname, "path": path, "peerid": "\(node)", "rdma_port": "0"]
        let online = report?.phase == .online ? report : nil
        row["status"] = online == nil ? "0" : "1"
        row["port"] = "\(online?.port ?? 0)"
        row["pid"] = "\(online?.pid ?? -1)"
        return row
    }

    /// Reports show that a rebalance is running, but not how it ended. Its status is then
    /// "unknown", which is 11 in `cli_vol_task_status_str`.
    private var tasks: Entry {
        guard let task = volume.head.tasks?[Self.rebalance], !task.isStopped else {
            return ["tasks": "0"]
        }
        let isRunning = live.contains { report(ofDaemon: Self.rebalance, on: $0)?.phase == .online }
        let running = task.command == "fix-layout" ? "5" : "1"
        var entry = ["id": task.id, "type": "Rebalance", "status": isRunning ? running : "11"]
        if let leaving = task.leaving {
            let bricks = volume.topology.bricks.filter { leaving.contains($0.index) }
            entry["type"] = "Remove brick"
            entry["count"] = "\(bricks.count)"
            for (number, brick) in zip(1..., bricks) {
                entry["brick\(number)"] = view.name(of: brick, in: volume)
            }
        }
        var values = ["tasks": "1"]
        values.add(entry, below: "task0")
        return values
    }
}
