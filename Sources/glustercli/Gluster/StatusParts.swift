import FeatureAPI

/// Uses the element names of GlusterFS's cli/src/cli-xml-output.c, for the values that gd2
/// collects.
extension BrickDetail {
    var glusterXML: [XML] {
        var parts: [XML] = []
        if let clients {
            let all = clients.map {
                XML(
                    "client",
                    [
                        XML("hostname", $0.address), XML("bytesRead", $0.readBytes),
                        XML("bytesWrite", $0.writtenBytes), XML("opVersion", $0.opVersion),
                    ])
            }
            parts.append(XML("clientsStatus", [XML("clientCount", all.count)] + all))
        }
        if let memory {
            let names = [
                "arena", "ordblks", "smblks", "hblks", "hblkhd", "usmblks", "fsmblks", "uordblks",
                "fordblks", "keepcost",
            ]
            parts.append(
                XML("memStatus", [XML("mallinfo", names.map { XML($0, memory[$0] ?? 0) })]))
        }
        if let calls {
            let all = calls.map {
                XML("callStack", [XML("uid", $0.uid), XML("gid", $0.gid), XML("pid", $0.pid)])
            }
            parts.append(XML("callpoolStatus", [XML("count", all.count)] + all))
        }
        if let inodes {
            let table = XML(
                "itable",
                [
                    XML("activeSize", inodes.active), XML("lruSize", inodes.cached),
                    XML("purgeSize", inodes.purged),
                ])
            parts.append(XML("inodeStatus", [XML("connections", 1), XML("connection", [table])]))
        }
        if let open {
            let table = XML("fdTable", [XML("openFds", open.values.reduce(0, +))])
            parts.append(XML("fdStatus", [XML("connections", 1), XML("connection", [table])]))
        }
        return parts
    }
}

extension BrickTopInfo {
    var glusterXML: XML {
        var parts = [XML("name", name), XML("members", files.count)]
        if let open {
            parts += [
                XML("currentOpen", open.now), XML("maxOpen", open.most),
                XML("maxOpenTime", open.mostAt),
            ]
        }
        if let throughput { parts.append(XML("throughput", "\(throughput)")) }
        return XML(
            "brick",
            parts + files.map { XML("file", [XML("filename", $0.path), XML("count", $0.value)]) })
    }
}
