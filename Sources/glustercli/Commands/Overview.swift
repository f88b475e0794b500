import CLIClient
import Formats
import RESTAPI

/// The whole cluster on one page.
struct Overview: Encodable {
    struct Node: Encodable {
        var name: String
        var online: Bool
    }

    struct VolumeState: Encodable {
        var name: String
        var state: String
        /// `well`, or a label for the volume's most severe problem.
        var health: String
    }

    /// The number of problems that fit on one page.
    static let problemsShown = 10
    private static let well = "well"
    /// Labels for health codes, most severe first.
    private static let keywords = [
        ("VOLUME_UNWRITABLE", "not writable"), ("VOLUME_UNREACHABLE", "unreachable"),
        ("FILES_CORRUPTED", "corrupted files"), ("BRICK_OFFLINE", "degraded"),
        ("HEALS_PENDING", "healing"), ("BRICK_UNKNOWN", "unknown"),
        ("SPLIT_BRAIN_LAYOUT", "split-brain possible"),
    ]

    var nodes: [Node]
    var volumes: [VolumeState]
    /// The running jobs.
    var jobs: [JobInfo]
    var problems: [FindingInfo]

    init(peers: [PeerInfo], volumes: [VolumeInfo], jobs: [JobInfo], problems: [FindingInfo]) {
        nodes = peers.map { Node(name: $0.name, online: $0.online || $0.isSelf == true) }
        self.jobs = jobs
        self.problems = problems
        let names = Dictionary(peers.map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        let objects = Dictionary(grouping: problems) { "\($0.kind) \($0.name ?? "")" }
        self.volumes = volumes.map { volume in
            let bricks = volume.subvols.flatMap(\.bricks).map { brick in
                "brick \(names[brick.peerID] ?? brick.host):\(brick.path)"
            }
            let codes = (["volume \(volume.name)"] + bricks).flatMap { objects[$0] ?? [] }
                .map(\.code)
            let word = Self.keywords.first { codes.contains($0.0) }?.1
            return VolumeState(
                name: volume.name, state: volume.state.rawValue.lowercased(),
                health: word ?? (codes.isEmpty ? Self.well : "see below"))
        }
    }

    var text: String {
        let up = nodes.count(where: \.online)
        let started = volumes.count { $0.state == "started" }
        var counts = [
            up == nodes.count
                ? "\(up.counted("node")) up" : "\(up) of \(nodes.count) nodes up",
            "\(started.counted("volume")) started",
        ]
        if started < volumes.count { counts.append("\(volumes.count - started) not started") }
        let summary = counts.joined(separator: ", ")
        let running = jobs.map { job in
            "job \(job.id): \(job.operation) \(job.object), \(job.progress.text)\n"
        }.joined()
        guard !problems.isEmpty else { return "cluster is healthy: \(summary)\n" + running }
        let unreachable = nodes.filter { !$0.online }.map(\.name)
        let unhealthy = volumes.filter { $0.health != Self.well }
        return summary + "\n"
            + (unreachable.isEmpty ? "" : "unreachable: \(unreachable.joined(separator: ", "))\n")
            + unhealthy.map { "volume \($0.name): \($0.state), \($0.health)\n" }.joined()
            + running + "\n" + problemText
    }

    private var problemText: String {
        let shown = problems.prefix(Self.problemsShown)
        let more = problems.count - shown.count
        return shown.map(FindingText.text).joined()
            + (more > 0 ? "and \(more) more; run glustercli doctor to see all problems\n" : "")
    }
}
