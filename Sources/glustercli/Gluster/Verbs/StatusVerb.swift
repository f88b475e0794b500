import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

/// What `volume status` shows of one volume.
struct GlusterStatus {
    var volume: VolumeInfo
    var bricks: [BrickStatus]
    /// Inode and block counts, keyed by `HOST:PATH`. Nil unless `detail` was requested.
    var details: [String: FileCounts]?
    /// Each daemon, with the host name that glusterd would show.
    var daemons: [(host: String, info: DaemonInfo)]
    var task: RebalanceStatus?
    var isWhole = true
    /// The XML for clients, memory and other reports, keyed by `HOST:PATH`.
    var parts: [String: [XML]] = [:]

    /// glusterd's names of daemons, in its order.
    private static let titles = [
        ("snapd", "Snapshot Daemon"), ("shd", "Self-heal Daemon"), ("bitd", "Bitrot Daemon"),
        ("scrub", "Scrubber Daemon"),
        ("quotad", "Quota Daemon"),
    ]

    private static let routes = [
        "mem": "memory", "client-list": "clients", "inode": "inodes", "callpool": "calls",
        "fd": "open",
    ]

    static let verb = GlusterVerb(
        name: "volume status",
        usage:
            "[all | <VOLNAME> [shd|<BRICK>|quotad]] "
            + "[detail|clients|mem|inode|fd|callpool|tasks|client-list]",
        summary: "display status of all or specified volume(s)/brick", operation: ("volStatus", nil)
    ) { arguments, cluster in
        let volumes = try await cluster.volumes(arguments.first)
        let only = arguments.dropFirst().first.flatMap { word in
            word.contains(":/") || titles.contains { $0.0 == word } ? word : nil
        }
        let part = arguments.dropFirst(only == nil ? 1 : 2).last
        if volumes.isEmpty, !cluster.call.isXML { throw Nothing("No volumes present") }
        guard [nil, "detail", "tasks"].contains(part) || cluster.call.isXML else {
            if let only {
                for volume in volumes {
                    let bricks = try await cluster.get(API.volumeBricksStatus(volume.id))
                    try requireBrick(only, among: bricks.map(\.place), of: volume.name)
                }
            }
            try await report(named: part ?? "").show(arguments[0], cluster.common)
            return nil
        }
        let hosts = part == nil ? try await cluster.hosts() : [:]
        var all: [GlusterStatus] = []
        for volume in volumes {
            if volume.state != .started {
                guard arguments.first == nil || arguments.first == "all" else {
                    throw Refusal("Volume \(volume.name) is not started")
                }
                continue
            }
            all.append(try await GlusterStatus(volume, part, hosts, cluster).limited(to: only))
        }
        return Reply(
            text: all.map { $0.text(part) }.joined(),
            xml: [XML("volStatus", [XML("volumes", all.map { $0.xml(part) })])])
    }

    /// Returns the glustercli report that a `gluster` argument selects.
    static func report(named word: String) throws(Refusal) -> StatusPart {
        if let part = word == "clients" ? .connections : StatusPart(argument: word) { return part }
        if word.hasPrefix("-"), word != "-" { throw Refusal("Unknown option '\(word)'") }
        throw Refusal(
            "The value '\(word)' is invalid for '<what>'. Please provide one of the following:"
                + StatusPart.allCases.map { "\n  - \($0.rawValue)" }.joined())
    }

    init(
        _ volume: VolumeInfo, _ part: String?, _ hosts: [String: String],
        _ cluster: GlusterCluster
    ) async throws {
        self.volume = volume
        (bricks, daemons) = ([], [])
        if part != "tasks" {
            bricks = try await cluster.get(API.volumeBricksStatus(volume.id))
        }
        if part == "detail" {
            let found = try await cluster.get(API.brickDetails(volume.id, "files"))
            let places = zip(bricks, found).compactMap { brick, detail in
                detail.files.map { (brick.place, $0) }
            }
            details = Dictionary(places) { first, _ in first }
        }
        if let part, !["detail", "tasks"].contains(part) {
            for detail in try await cluster.get(
                API.brickDetails(volume.id, Self.routes[part] ?? part))
            { parts[detail.name] = detail.glusterXML }
        }
        if part == nil {
            let found = try await cluster.get(API.volumeDaemons(volume.id))
            daemons = found.map { (hosts[$0.peerID] ?? $0.node, $0) }
        }
        if part != "detail" {
            do {
                task = try await cluster.get(API.rebalanceStatus(volume.id))
            } catch let error as GD2Error where error.code == .notFound { task = nil }
        }
    }

    /// Limits the status to one brick or one kind of daemon.
    private func limited(to only: String?) throws -> GlusterStatus {
        guard let only else { return self }
        var status = self
        status.isWhole = false
        status.bricks = bricks.filter { $0.place == only }
        status.daemons = daemons.filter { $0.info.kind == only }
        guard !status.bricks.isEmpty || !only.contains(":/") else {
            throw Refusal("No brick \(only) in volume \(volume.name)")
        }
        return status
    }

    /// The running daemons, starting with those on this node.
    private var known: [(title: String, host: String, pid: Int)] {
        let isHere = { (host: String) in host == "localhost" ? 0 : 1 }
        return daemons.sorted { (isHere($0.host), $0.host) < (isHere($1.host), $1.host) }
            .reduce(into: [String]()) { hosts, daemon in
                if !hosts.contains(daemon.host) { hosts.append(daemon.host) }
            }.flatMap { host in
                Self.titles.compactMap { kind, title in
                    daemons.first { $0.host == host && $0.info.kind == kind }.map {
                        (title, host, $0.info.pid ?? -1)
                    }
                }
            }
    }

    // MARK: Text

    private static let line = String(repeating: "-", count: 78) + "\n"

    private func text(_ part: String?) -> String {
        guard part != "tasks" else { return taskText }
        guard part == nil else {
            return "Status of volume: \(volume.name)\n"
                + bricks.map { Self.line + detailText($0) }.joined() + " \n"
        }
        var text =
            "Status of volume: \(volume.name)\n"
            + "\("Gluster process".padded(43)) TCP Port  RDMA Port  Online  Pid\n\(Self.line)"
        for brick in bricks {
            text += Self.row(
                "Brick \(brick.place)", brick.online == true ? "\(brick.port)" : nil,
                brick.online == true ? brick.pid : -1)
        }
        for daemon in known {
            text += Self.row("\(daemon.title) on \(daemon.host)", nil, daemon.pid)
        }
        return text + " \n" + taskText
    }

    /// A long name wraps over several lines. `port` is nil if the process is offline or has no
    /// port.
    private static func row(_ name: String, _ port: String?, _ pid: Int) -> String {
        var (name, text) = (name, "")
        while name.count > 43 {
            text += "\(name.prefix(43))\n"
            name = String(name.dropFirst(43))
        }
        let (port, other) = port.map { ($0, "0") } ?? ("N/A", "N/A")
        let (online, process) = pid == -1 ? ("N", "N/A") : ("Y", "\(pid)")
        return text + name.padded(44) + port.padded(10) + other.padded(11) + online.padded(8)
            + process.padded(5) + "\n"
    }

    private func detailText(_ brick: BrickStatus) -> String {
        let isOnline = brick.online == true
        let files = details?[brick.place]
        let known = { (text: String) in text.isEmpty ? "N/A" : text }
        let size = { (count: UInt64?) in count.map { glusterSize(Int64(clamping: $0)) } ?? "N/A" }
        let count = { (count: UInt64?) in count.map { "\($0)" } ?? "N/A" }
        let rows: [(String, String)] = [
            ("Brick", "Brick \(brick.place)"), ("TCP Port", isOnline ? "\(brick.port)" : "N/A"),
            ("RDMA Port", isOnline ? "0" : "N/A"), ("Online", isOnline ? "Y" : "N"),
            ("Pid", isOnline ? "\(brick.pid)" : "N/A"), ("File System", known(brick.fsType)),
            ("Device", known(brick.device)), ("Mount Options", known(brick.mountOpts)),
            ("Inode Size", "N/A"), ("Disk Space Free", size(brick.size?.free)),
            ("Total Disk Space", size(brick.size?.capacity)), ("Inode Count", count(files?.total)),
            ("Free Inodes", count(files?.free)),
        ]
        return Self.table(rows)
    }

    private static func table(_ rows: [(String, String)]) -> String {
        rows.map { name, value in "\(name.padded(20)) : \(value.padded(20))\n" }.joined()
    }

    private var taskText: String {
        let title = "Task Status of Volume \(volume.name)\n\(Self.line)"
        guard let task else { return title + "There are no active volume tasks\n \n" }
        let removed = task.bricks.map { bricks in
            (["Removed bricks:"] + bricks).map { $0.padded(20) + "\n" }.joined()
        }
        return title + Self.table([("Task", task.glusterType), ("ID", task.id)]) + (removed ?? "")
            + Self.table([("Status", task.numbered.1)]) + " \n"
    }

    // MARK: XML

    private func xml(_ part: String?) -> XML {
        let tasks = XML(
            "tasks",
            task.map { task in
                [
                    XML(
                        "task",
                        [
                            XML("type", task.glusterType), XML("id", task.id),
                            XML("status", task.numbered.0), XML("statusStr", task.numbered.1),
                        ]
                            + (task.bricks.map { bricks in
                                [XML("params", bricks.map { XML("brick", $0) })]
                            } ?? []))
                ]
            } ?? [])
        guard part != "tasks" else { return XML("volume", [XML("volName", volume.name), tasks]) }
        let nodes =
            bricks.map { brick in
                let isOnline = brick.online == true
                return Self.node(
                    brick.info.host, brick.info.path, brick.info.peerID,
                    isOnline ? "\(brick.port)" : "N/A", isOnline ? brick.pid : -1, detailXML(brick))
            }
            + known.map { daemon in
                let id = daemons.first { $0.host == daemon.host }?.info.peerID ?? ""
                return Self.node(daemon.title, daemon.host, id, "N/A", daemon.pid, [])
            }
        return XML(
            "volume",
            [XML("volName", volume.name), XML("nodeCount", nodes.count)] + nodes
                + (part == nil && isWhole ? [tasks] : []))
    }

    private static func node(
        _ host: String, _ path: String, _ id: String, _ port: String, _ pid: Int, _ more: [XML]
    ) -> XML {
        XML(
            "node",
            [
                XML("hostname", host), XML("path", path), XML("peerid", id),
                XML("status", pid == -1 ? 0 : 1), XML("port", port),
                XML("ports", [XML("tcp", port), XML("rdma", "N/A")]), XML("pid", pid),
            ] + more)
    }

    private func detailXML(_ brick: BrickStatus) -> [XML] {
        guard let details else { return parts[brick.place] ?? [] }
        let files = details[brick.place]
        return [
            XML("sizeTotal", brick.size?.capacity ?? 0), XML("sizeFree", brick.size?.free ?? 0),
            XML("device", brick.device), XML("blockSize", files?.blockSize ?? 0),
            XML("mntOptions", brick.mountOpts), XML("fsName", brick.fsType),
            XML("inodesTotal", files?.total ?? 0), XML("inodesFree", files?.free ?? 0),
        ]
    }

    static func requireBrick(
        _ word: String, among places: [String], of volume: String
    ) throws(Refusal) {
        guard !places.contains(word) else { return }
        throw Refusal(
            word.contains(":/")
                ? "No brick \(word) in volume \(volume)"
                : "cannot show this report for \(word); use gluster volume statedump \(volume)")
    }
}

extension BrickStatus {
    fileprivate var place: String { "\(info.host):\(info.path)" }
}

extension RebalanceStatus {
    fileprivate var glusterType: String { command == "remove-brick" ? "Remove brick" : "Rebalance" }
    fileprivate var numbered: (Int, String) { Self.number(state, command == "fix-layout") }
}
