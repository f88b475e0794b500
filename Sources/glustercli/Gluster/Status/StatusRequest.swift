/// The arguments of `volume status` (GlusterFS cli/src/cli-cmd-parser.c,
/// `cli_cmd_volume_status_parse`).
struct StatusRequest: Equatable {
    enum Part: String, CaseIterable {
        case detail, mem, clients, fd, inode, callpool, tasks
        case clientList = "client-list"

        /// The `part` parameter of the route that has the data.
        var route: String? {
            switch self {
            case .detail: "files"
            case .mem: "memory"
            case .clients, .clientList: "clients"
            case .fd: "open"
            case .inode: "inodes"
            case .callpool: "calls"
            case .tasks: nil
            }
        }
    }

    /// Nil for all volumes.
    var volume: String?
    var brick: String?
    var daemon: StatusDaemon?
    var part: Part?
    /// False if a brick, a daemon or `nfs` was named. The output then has no tasks.
    var isWhole = true

    static let usage =
        "[all | <VOLNAME> [nfs|shd|<BRICK>|quotad]] "
        + "[detail|clients|mem|inode|fd|callpool|tasks|client-list]"

    init(_ arguments: [String]) throws(SyntaxRefusal) {
        guard arguments.count <= 3 else { throw SyntaxRefusal() }
        volume = arguments.first == "all" ? nil : arguments.first
        guard arguments.count > 1, let last = arguments.last else { return }
        if volume == nil, arguments.count == 3 {
            throw SyntaxRefusal("Cannot specify brick/nfs for \"all\"")
        }
        let names = Set(Part.allCases.map(\.rawValue))
        part = GlusterVerb.match(last.lowercased(), names).flatMap(Part.init(rawValue:))
        let isTarget =
            arguments.count == 2 && (volume != nil || StatusDaemon(rawValue: last) != nil)
        if part == nil, !isTarget {
            throw SyntaxRefusal("\(last) is not a valid status option")
        }
        guard part == nil || arguments.count == 3 else { return }
        let target = arguments[1]
        isWhole = false
        daemon = StatusDaemon(rawValue: target)
        // A glusterd that was built without Gluster NFS also ignores `nfs`.
        if daemon == nil, target != "nfs" { brick = target }
        if let part, let problem = Self.problem(with: part, of: target) {
            throw SyntaxRefusal(problem)
        }
        // glusterd has no reports for the bitrot daemons, and looks for a brick of that name.
        if part != nil, daemon == .bitd || daemon == .scrub { (brick, daemon) = (target, nil) }
    }

    private static func problem(with part: Part, of target: String) -> String? {
        switch (target, part) {
        case ("nfs", .detail), ("nfs", .fd), ("nfs", .tasks):
            return "Detail/FD/Tasks status not available for NFS Servers"
        case ("shd", .detail), ("shd", .fd), ("shd", .clients), ("shd", .tasks):
            return "Detail/FD/Clients/Tasks status not available for Self-heal Daemons"
        case ("quotad", _), ("snapd", _):
            let title = target == "quotad" ? "Quota Daemon" : "snap daemon"
            let missing: [Part] = [.detail, .fd, .clients, .inode]
            return missing.contains(part)
                ? "Detail/FD/Clients/Inode status not available for \(title)" : nil
        case (_, .tasks): return "Tasks status not available for bricks"
        default: return nil
        }
    }
}

extension String {
    func alignedRight(_ width: Int) -> String {
        String(repeating: " ", count: Swift.max(0, width - count)) + self
    }
}
