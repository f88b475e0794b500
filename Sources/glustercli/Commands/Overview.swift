import CLIClient
import FeatureAPI
import FeatureCommands
import Formats
import RESTAPI

/// The whole cluster on one page.
struct Overview: Encodable {
    struct Node: Encodable {
        var name: String
        var online: Bool
    }

    /// Encoded as the fields of `info`, plus `health`.
    struct VolumeState: Encodable {
        private enum CodingKeys: CodingKey { case health }

        var info: VolumeHealthInfo
        /// `well`, or a label for the volume's most severe problem.
        var health: String

        func encode(to encoder: any Encoder) throws {
            try info.encode(to: encoder)
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(health, forKey: .health)
        }
    }

    /// The numbers of problems, consequences and volumes that fit on one page.
    static let problemsShown = 10
    private static let consequencesShown = 5
    private static let volumesShown = 20
    /// Labels for health codes, most severe first.
    private static let keywords = [
        ("VOLUME_UNWRITABLE", "not writable"), ("VOLUME_UNREACHABLE", "unreachable"),
        ("SPLIT_BRAIN", "split brain"), ("FILES_CORRUPTED", "corrupted files"),
        ("BRICK_OFFLINE", "degraded"), ("HEALS_PENDING", "healing"), ("BRICK_UNKNOWN", "unknown"),
        ("SPLIT_BRAIN_LAYOUT", "split-brain possible"),
    ]

    var nodes: [Node]
    var volumes: [VolumeState]
    /// The running jobs.
    var jobs: [JobInfo]
    var problems: [FindingInfo]
    /// Nil if they are unknown.
    var backups: [BackupStatus]?
    var capacity: DeviceCapacity?

    init(peers: [PeerInfo], volumes: [VolumeHealthInfo], jobs: [JobInfo], problems: [FindingInfo]) {
        nodes = peers.map { Node(name: $0.name, online: $0.online || $0.isSelf == true) }
        self.jobs = jobs
        self.problems = problems
        let byVolume = Dictionary(grouping: problems) {
            $0.volume ?? ($0.kind == "volume" ? $0.name : nil)
        }
        self.volumes = volumes.map { volume in
            var codes = byVolume[volume.name]?.map(\.code) ?? []
            if codes.contains("BRICK_UNKNOWN"), volume.condition == "degraded" {
                codes.append("BRICK_OFFLINE")
            }
            let word = Self.keywords.first { codes.contains($0.0) }?.1
            return VolumeState(info: volume, health: word ?? (codes.isEmpty ? "well" : "see below"))
        }
    }

    var text: String {
        let up = nodes.count(where: \.online)
        let started = volumes.count { $0.info.state == "started" }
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
        let details: String = volumeText + capacityText + backupText + running
        guard !problems.isEmpty else {
            return "cluster is healthy: \(summary)\n" + details
        }
        let unreachable = nodes.filter { !$0.online }.map(\.name)
        return summary + "\n"
            + (unreachable.isEmpty ? "" : "unreachable: \(unreachable.joined(separator: ", "))\n")
            + details + "\n" + problemText
    }

    /// Lists the started volumes: the worst first, then the fullest.
    private var volumeText: String {
        let order = ["unavailable", "read-only", "degraded", "unknown"]
        let ranked = volumes.map(\.info).filter { $0.condition != nil }.map { info in
            (order.prefix { $0 != info.condition }.count, -(info.size?.percentUsed ?? 0), info)
        }
        let shown = ranked.sorted { ($0.0, $0.1, $0.2.name) < ($1.0, $1.1, $1.2.name) }
            .prefix(Self.volumesShown).map(\.2)
        let more = ranked.count - shown.count
        return shown.map { info in
            let size = info.size.map { "; \(bytes($0.used)) of \(bytes($0.capacity)) used" } ?? ""
            let date = info.fullDate.map { ", will be full by \($0) at the current rate" } ?? ""
            return "volume \(info.name): \(info.conditionText)\(size)\(date)\n"
        }.joined() + (more > 0 ? "and \(more) more; run glustercli volume list to see all\n" : "")
    }

    private var capacityText: String {
        guard let capacity, capacity.devices > 0 else { return "" }
        var usage = capacity.used.map { "\(bytes($0)) used" } ?? "usage unknown"
        if capacity.used != nil, capacity.unmeasured > 0 {
            usage += " (usage unknown on \(capacity.unmeasured.counted("device")))"
        }
        return "\(capacity.devices.counted("device")): \(bytes(capacity.total)) total, "
            + "\(bytes(capacity.allocated)) allocated, \(usage)\n"
    }

    /// Lists the oldest backups first.
    private var backupText: String {
        let all = (backups ?? []).sorted {
            $0.lastGood?.ageSeconds ?? .max > $1.lastGood?.ageSeconds ?? .max
        }
        let more = all.count - Self.volumesShown
        return all.prefix(Self.volumesShown).map { $0.summary + "\n" }.joined()
            + (more > 0 ? "and \(more) more; run glustercli backup status to see all\n" : "")
    }

    private var problemText: String {
        let all = FindingText.problems(problems, consequences: Self.consequencesShown)
        let more = all.count - Self.problemsShown
        return all.prefix(Self.problemsShown).joined()
            + (more > 0 ? "and \(more) more; run glustercli doctor to see all problems\n" : "")
    }
}
