import FeatureAPI
import FeatureModel

extension BrickDetailPart {
    /// `GF_CLI_STATUS_*` in GlusterFS's rpc/xdr/src/cli1-xdr.x. Nil for parts that do not require a
    /// request to the brick.
    var command: Int? {
        switch self {
        case .files, .open: nil
        case .memory: 1
        case .clients: 2
        case .inodes: 4
        case .calls: 16
        }
    }

    /// Fills in the part from a brick's response. The keys are those of GlusterFS 10: `*_to_dict`
    /// in server.c, client_t.c, inode.c, stack.c and statedump.c.
    func read(_ values: [String: String], into detail: inout BrickDetail) {
        switch self {
        case .files, .open: break
        case .memory:
            detail.memory = values.reduce(into: [:]) { memory, value in
                guard value.key.hasPrefix("mallinfo."), let number = UInt64(value.value) else {
                    return
                }
                memory[String(value.key.dropFirst("mallinfo.".count))] = number
            }
        case .clients: detail.clients = Self.clients(values)
        case .inodes:
            detail.inodes = Self.inodes(values)
            if detail.inodes == nil {
                detail.message =
                    "no inode details are available, because no clients are connected or the brick "
                    + "was too busy; if clients are connected, try again"
            }
        case .calls: detail.calls = Self.calls(values)
        }
    }

    private static func clients(_ values: [String: String]) -> [BrickClient] {
        numbered("client", values).map { prefix in
            BrickClient(
                address: values["\(prefix).hostname"] ?? "",
                kind: values["\(prefix).name"] ?? "",
                readBytes: UInt64(values["\(prefix).bytesread"] ?? "") ?? 0,
                writtenBytes: UInt64(values["\(prefix).byteswrite"] ?? "") ?? 0,
                opVersion: Int(values["\(prefix).opversion"] ?? "") ?? 0)
        }
    }

    /// All connections share the brick's inode table, which is listed once under any of them.
    private static func inodes(_ values: [String: String]) -> InodeTable? {
        guard let key = values.keys.first(where: { $0.hasSuffix(".itable.active_size") }) else {
            return nil
        }
        let prefix = key.dropLast("active_size".count)
        let number = { (name: String) in Int(values["\(prefix)\(name)"] ?? "") ?? 0 }
        return InodeTable(
            active: number("active_size"), cached: number("lru_size"), limit: number("lru_limit"),
            purged: number("purge_size"))
    }

    private static func calls(_ values: [String: String]) -> [PendingCall] {
        numbered("callpool.stack", values).enumerated().compactMap {
            index, prefix -> PendingCall? in
            let translator = values["\(prefix).frame0.translator"]
            // Skip the status request itself.
            guard translator != "glusterfs" else { return nil }
            let number = { (name: String) in Int(values["\(prefix).\(name)"] ?? "") ?? 0 }
            // The newest frame is the first.
            var call = PendingCall(
                operation: values["\(prefix).op"] ?? "", pid: number("pid"), uid: number("uid"),
                gid: number("gid"), translator: translator)
            call.unique = values["\(prefix).unique"].flatMap { UInt64($0) }
            if index < callsWithFrames, number("count") > 0 {
                call.frames = (0..<min(number("count"), framesMax)).map {
                    frame("\(prefix).frame\($0)", values)
                }
            }
            return call
        }
    }

    /// Limits that keep a node's response small.
    private static let callsWithFrames = 100
    private static let framesMax = 64

    private static func frame(_ prefix: String, _ values: [String: String]) -> [String: String] {
        let fields = [
            "refcount", "translator", "complete", "parent", "windfrom", "windto", "unwindfrom",
            "unwindto",
        ]
        var frame: [String: String] = [:]
        for field in fields { frame[field] = values["\(prefix).\(field)"] }
        return frame
    }

    /// Returns the numbered key prefixes that exist, such as `client0` and `client1`.
    private static func numbered(_ name: String, _ values: [String: String]) -> [String] {
        let numbers = values.keys.compactMap { key -> Int? in
            guard key.hasPrefix(name) else { return nil }
            return Int(key.dropFirst(name.count).prefix { $0 != "." })
        }
        return Set(numbers).sorted().map { "\(name)\($0)" }
    }
}
