import CLIClient
import FeatureAPI

/// The reports of `volume status`, as in GlusterFS's cli/src/cli-rpc-ops.c
/// (`cli_print_volume_status_*`) and cli-xml-output.c.
extension BrickDetail {
    private static let mallinfo = [
        "arena", "ordblks", "smblks", "hblks", "hblkhd", "usmblks", "fsmblks", "uordblks",
        "fordblks", "keepcost",
    ]

    var glusterLines: [String] {
        if let clients { return Self.lines(of: clients) }
        if let memory {
            let rows = Self.mallinfo.map { name -> String in
                let label = name.prefix(1).uppercased() + String(name.dropFirst())
                return "\(label.padded(8)) : \(memory[name] ?? 0)"
            }
            return ["Mallinfo", "--------"] + rows + [" "]
        }
        if let calls {
            var lines = ["Pending calls: \(calls.count)"]
            for (index, call) in calls.enumerated() {
                lines += ["Call Stack\(index + 1)"] + call.glusterLines
            }
            return lines
        }
        if let inodes {
            // All connections share one table.
            return [
                "Connection 1:", "LRU limit     : \(inodes.limit)",
                "Active Inodes : \(inodes.active)",
                "LRU Inodes    : \(inodes.cached)", "Purge Inodes  : \(inodes.purged)", " ",
            ]
        }
        if let open {
            return open.sorted { $0.key < $1.key }.map {
                "Open fds of \($0.key.onOneLine) : \($0.value)"
            }
        }
        return message.map { ["Status is unavailable: \($0)"] } ?? []
    }

    var glusterXML: [XML] {
        if let clients {
            let all = clients.map(\.glusterXML)
            return [XML("clientsStatus", [XML("clientCount", all.count)] + all)]
        }
        if let memory {
            // GlusterFS 10 doesn't send the pool counters that its CLI reads.
            let values = Self.mallinfo.map { XML($0, memory[$0] ?? 0) }
            return [XML("memStatus", [XML("mallinfo", values), XML("mempool")])]
        }
        if let calls {
            return [XML("callpoolStatus", [XML("count", calls.count)] + calls.map(\.glusterXML))]
        }
        if let inodes {
            let sizes = [
                XML("activeSize", inodes.active), XML("lruSize", inodes.cached),
                XML("purgeSize", inodes.purged),
            ]
            return [XML("inodeStatus", [XML("connections", 1), XML("connection", sizes)])]
        }
        if let open {
            let table = XML("fdTable", [XML("openFds", open.values.reduce(0, +))])
            return [XML("fdStatus", [XML("connections", 1), XML("connection", [table])])]
        }
        return []
    }

    private static func lines(of clients: [BrickClient]) -> [String] {
        let title = "Clients connected : \(clients.count)"
        guard !clients.isEmpty else { return [title] }
        var rows = [
            ["Hostname", "BytesRead", "BytesWritten", "OpVersion"],
            ["--------", "---------", "------------", "---------"],
        ]
        for client in clients {
            rows.append([
                client.address, "\(client.readBytes)", "\(client.writtenBytes)",
                "\(client.opVersion)",
            ])
        }
        let lines = rows.map { row -> String in
            row[0].padded(48) + row.dropFirst().map { " " + $0.alignedRight(15) }.joined()
        }
        return [title] + lines
    }
}

extension BrickClient {
    /// The type of process, by glusterd's name for it.
    var glusterKind: String {
        if kind == "gd2-shd" { return "glustershd" }
        if let library = ["fuse", "gfapi"].first(where: { kind.hasPrefix($0) }) { return library }
        return kind == "gd2-brickd" ? kind : String(kind.trimmingPrefix("gd2-")).onOneLine
    }

    fileprivate var glusterXML: XML {
        XML(
            "client",
            [
                XML("hostname", address), XML("bytesRead", readBytes),
                XML("bytesWrite", writtenBytes), XML("opVersion", opVersion),
            ])
    }
}

extension PendingCall {
    private static let frameFields: [(key: String, label: String, element: String)] = [
        ("refcount", "Ref Count", "refCount"), ("translator", "Translator", "translator"),
        ("complete", "Completed", "complete"), ("parent", "Parent", "parent"),
        ("windfrom", "Wind From", "windFrom"), ("windto", "Wind To", "windTo"),
        ("unwindfrom", "Unwind From", "unwindFrom"), ("unwindto", "Unwind To", "unwindTo"),
    ]

    fileprivate var glusterLines: [String] {
        var lines = [" UID    : \(uid)", " GID    : \(gid)", " PID    : \(pid)"]
        if let unique { lines.append(" Unique : \(unique)") }
        if let frames { lines.append(" Frames : \(frames.count)") }
        for (index, frame) in (frames ?? []).enumerated() {
            lines.append(" Frame \(index + 1)")
            for field in Self.frameFields {
                guard var value = frame[field.key] else { continue }
                if field.key == "complete" { value = value == "0" ? "No" : "Yes" }
                lines.append("  \(field.label.padded(11)) = \(value)")
            }
        }
        return lines + [" "]
    }

    fileprivate var glusterXML: XML {
        var children = [XML("uid", uid), XML("gid", gid), XML("pid", pid)]
        if let unique { children.append(XML("unique", unique)) }
        if let frames { children.append(XML("frameCount", frames.count)) }
        for frame in frames ?? [] {
            let fields = Self.frameFields.compactMap { field in
                frame[field.key].map { XML(field.element, $0) }
            }
            children.append(XML("callFrame", fields))
        }
        return XML("callStack", children)
    }
}
