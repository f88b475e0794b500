import CLIClient
import FeatureAPI
import RESTAPI

/// The layouts of GlusterFS's cli/src/cli-rpc-ops.c (`gf_cli_status_cbk`) and cli-xml-output.c
/// (`cli_xml_output_vol_status`).
extension GlusterStatus {
    private static let line = String(repeating: "-", count: 78) + "\n"
    private static let shortLine = String(repeating: "-", count: 46) + "\n"

    var text: String {
        switch request.part {
        case nil:
            let header = "\("Gluster process".padded(43)) TCP Port  RDMA Port  Online  Pid\n"
            let rows = processes.map(\.row).joined()
            let tasks = request.isWhole ? taskText : ""
            return "Status of volume: \(name)\n\(header)\(Self.line)\(rows) \n\(tasks)"
        case .detail:
            let tables = processes.map { Self.line + Self.table($0.detailRows) }.joined()
            return "Status of volume: \(name)\n\(tables) \n"
        case .tasks: return taskText
        case .clientList: return clientList
        case .mem: return report("Memory status for volume :") + "\n"
        case .clients: return report("Client connections for volume") + "\n"
        case .inode: return report("Inode tables for volume")
        case .fd: return report("FD tables for volume")
        case .callpool: return report("Pending calls for volume")
        }
    }

    var xml: XML {
        let tasks = XML("tasks", task.map { [$0.taskXML] } ?? [])
        guard request.part != .tasks else { return XML("volume", [XML("volName", name), tasks]) }
        var children = [XML("volName", name), XML("nodeCount", processes.count)]
        children += processes.map { $0.xml(request.part) }
        if request.part == nil, request.isWhole { children.append(tasks) }
        return XML("volume", children)
    }

    private func report(_ title: String) -> String {
        let sections = processes.map { Self.shortLine + $0.report }.joined()
        return "\(title) \(name)\n\(sections)\(Self.shortLine)"
    }

    /// A client has one connection to each brick, so the count is the maximum across bricks.
    private var clientList: String {
        var counts: [String: Int] = [:]
        for process in processes {
            let clients = process.detail?.clients ?? []
            for (kind, own) in Dictionary(grouping: clients, by: \.glusterKind) {
                counts[kind] = max(counts[kind] ?? 0, own.count)
            }
        }
        var rows = [("Name", "count"), ("-----", "------")]
        rows += counts.sorted { $0.key < $1.key }.map { ($0.key, "\($0.value)") }
        var lines = ["Client connections for volume \(name)"]
        lines += rows.map { "\($0.0.padded(48)) \($0.1.alignedRight(15))" }
        for process in processes where process.pid != nil {
            if let message = process.detail?.message {
                lines.append("\(process.title): \(message)")
            }
        }
        lines += ["", "total clients for volume \(name) : \(counts.values.reduce(0, +)) "]
        lines += [String(repeating: "-", count: 65), ""]
        return lines.map { $0 + "\n" }.joined()
    }

    private static func table(_ rows: [(String, String)]) -> String {
        rows.map { name, value in "\(name.padded(20)) : \(value.padded(20))\n" }.joined()
    }

    private var taskText: String {
        var text = "Task Status of Volume \(name)\n\(Self.line)"
        guard let task else { return text + "There are no active volume tasks\n \n" }
        let status = task.glusterTaskState.1
        let id = status.hasPrefix("reset") ? "None" : task.id
        text += Self.table([("Task", task.taskType), ("ID", id)])
        if let bricks = task.bricks {
            for line in ["Removed bricks:"] + bricks { text += line.padded(20) + "\n" }
        }
        return text + Self.table([("Status", status)]) + " \n"
    }
}

extension GlusterStatus.Process {
    private var place: String { "\(host):\(brick?.info.path ?? "")" }
    fileprivate var title: String { daemon.map { "\($0.title) on \(host)" } ?? "Brick \(place)" }

    private var port: String {
        guard let brick, pid != nil else { return "N/A" }
        return "\(brick.port)"
    }

    private var rdmaPort: String { brick != nil && pid != nil ? "0" : "N/A" }
    private var online: String { pid == nil ? "N" : "Y" }
    private var pidText: String { pid.map { "\($0)" } ?? "N/A" }

    /// A long name wraps over several lines.
    fileprivate var row: String {
        var (name, text) = (title, "")
        while name.count > 43 {
            text += "\(name.prefix(43))\n"
            name = String(name.dropFirst(43))
        }
        let cells = [
            name.padded(44), port.padded(10), rdmaPort.padded(11), online.padded(8),
            pidText.padded(5),
        ]
        return text + cells.joined() + "\n"
    }

    fileprivate var detailRows: [(String, String)] {
        func known(_ text: String?) -> String { text.flatMap { $0.isEmpty ? nil : $0 } ?? "N/A" }
        func size(_ bytes: UInt64?) -> String {
            known(bytes.map { glusterSize(Int64(clamping: $0)) })
        }
        func count(_ number: UInt64?) -> String { known(number.map { $0 == 0 ? "" : "\($0)" }) }
        return [
            ("Brick", title), ("TCP Port", port), ("RDMA Port", rdmaPort), ("Online", online),
            ("Pid", pidText), ("File System", known(brick?.fsType)),
            ("Device", known(brick?.device)), ("Mount Options", known(brick?.mountOpts)),
            ("Inode Size", "N/A"), ("Disk Space Free", size(brick?.size?.free)),
            ("Total Disk Space", size(brick?.size?.capacity)),
            ("Inode Count", count(detail?.files?.total)),
            ("Free Inodes", count(detail?.files?.free)),
        ]
    }

    fileprivate var report: String {
        let kind = daemon?.title ?? "Brick"
        var lines = ["\(kind) : \(daemon == nil ? place : peerID)"]
        if pid == nil {
            lines.append("\(kind) is offline")
        } else {
            lines += detail?.glusterLines ?? []
        }
        return lines.map { $0 + "\n" }.joined()
    }

    fileprivate func xml(_ part: StatusRequest.Part?) -> XML {
        var children = [
            XML("hostname", daemon?.title ?? host), XML("path", brick?.info.path ?? host),
            XML("peerid", peerID), XML("status", pid == nil ? 0 : 1), XML("port", port),
        ]
        children += [XML("ports", [XML("tcp", port), XML("rdma", "N/A")]), XML("pid", pid ?? -1)]
        if part == .detail {
            children += detailXML
        } else if pid != nil, part != .clientList {
            children += detail?.glusterXML ?? []
        }
        return XML("node", children)
    }

    /// Parsers expect every element, so the numbers of an unreadable brick are 0.
    private var detailXML: [XML] {
        guard let brick else { return [] }
        let files = detail?.files ?? FileCounts(total: 0, free: 0, blockSize: 0)
        let size = brick.size ?? SizeInfo()
        return [
            XML("sizeTotal", size.capacity), XML("sizeFree", size.free),
            XML("device", brick.device), XML("blockSize", files.blockSize),
            XML("mntOptions", brick.mountOpts), XML("fsName", brick.fsType),
            XML("inodesTotal", files.total), XML("inodesFree", files.free),
        ]
    }
}

extension RebalanceStatus {
    fileprivate var taskType: String { command == "remove-brick" ? "Remove brick" : "Rebalance" }

    fileprivate var taskXML: XML {
        var children = [
            XML("type", taskType), XML("id", id), XML("status", glusterTaskState.0),
            XML("statusStr", glusterTaskState.1),
        ]
        if let bricks { children.append(XML("params", bricks.map { XML("brick", $0) })) }
        return XML("task", children)
    }
}
