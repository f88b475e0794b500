import BrickFormat
import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import VolumeData

@testable import FeatureControl

/// Nodes h1 to h3 with the volume gv0, which has no snapshots, and the target offsite.
final class BackupSite: QuietCore {
    struct State {
        var volumes = [ExportSite.volume("gv0")]
        var settings: [String: String] = [:]
        /// The keys of the runs from an earlier epoch.
        var restored: Set<String> = []
        var records: [String: [UInt8]] = [:]
        var down: Set<UInt64> = []
        /// The workers that were started, with their nodes, and the report that all of them give.
        var started: [(node: UInt64, spec: BackupSpec)] = []
        var report = BackupReport(.running, "reading")
        /// Replaces `report` once a worker has been started to clean up.
        var cleaningReport: BackupReport?
        /// What the one entry in each brick's heal index blames.
        var accused: [HealKind: Set<Int>] = [:]
        var delivered: BackupEvidence?
        var oldPaths: [String] = []
        var fullBricks: [Int] = []
        var elapsed = Duration.zero
    }

    /// Noon UTC.
    static let now: Int64 = 1_773_576_000
    static let call = RouteCall(caller: "", parameters: [:])
    static let volume = ExportSite.volume("gv0")

    let state = Mutex(State())

    init() async throws {
        try await BackupRecords.update(self) {
            $0.targets["offsite"] = BackupTarget(name: "offsite", url: "/backups")
        }
    }

    /// A daily schedule for gv0 that keeps one backup.
    static func expiringPlan() throws -> BackupPlan {
        var (schedule, keep) = (BackupSchedule(every: "1d"), BackupRetention())
        keep.last = 1
        schedule.keep = keep
        var plan = BackupPlan(volume: Self.volume.id, target: "offsite")
        plan.schedule = try BackupPlan.Schedule(schedule, now: Self.now)
        return plan
    }

    /// A gd2-rest that has just adopted the jobs.
    func runner() -> BackupRunner {
        BackupRunner(
            clock: ServiceClock(
                now: { self.state.withLock { $0.elapsed } }, unixMs: { Self.now * 1_000 },
                sleep: { _ in }))
    }

    var records: BackupRecords {
        get async throws { try await BackupRecords(self) }
    }
    var nodes: [UInt64] { state.withLock { $0.started.map(\.node) } }

    func begin(_ operation: BackupRun.Operation = .backup) async throws -> String {
        let plan = BackupPlan(volume: Self.volume.id, target: "offsite")
        let run = BackupRun(operation, plan, of: Self.volume)
        try await BackupRecords.update(self) {
            try await $0.begin(run, of: Self.volume, self, for: Self.call, now: Self.now)
        }
        return run.key
    }

    func pass(_ time: Duration) { state.withLock { $0.elapsed += time } }

    // MARK: VolumeCore

    func peers() async throws(GD2Error) -> [PeerID: Peer] {
        try await ExportSite().peers().filter { $0.key.low <= 3 }
    }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { Set(try await peers().keys) }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { name(of: brick) }
    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID] {
        Array(peers.sorted().prefix(count))
    }
    func volumes() async throws(GD2Error) -> [Volume] { state.withLock { $0.volumes } }
    func volume(_ name: String) async throws(GD2Error) -> Volume {
        let found = try await volumes().first { ["\($0.name)", "\($0.id)"].contains(name) }
        guard let found else { throw GD2Error(.notFound, "no volume \(name)") }
        return found
    }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { feature == QuotaLimits.feature ? state.withLock { $0.records } : [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        state.withLock { $0.settings }.reduce(into: [:]) { found, setting in
            guard setting.key.hasPrefix(feature + "/") else { return }
            found[String(setting.key.dropFirst(feature.count + 1))] = setting.value
        }
    }
    func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> {
        feature == "backups/run" ? state.withLock { $0.restored } : []
    }
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        state.withLock { for (key, value) in changes { $0.settings["\(feature)/\(key)"] = value } }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        peers.reduce(into: [:]) { answers, peer in
            let json = try? answer(call.name, argument, on: peer.low).map {
                try JSONEncoder().encode($0)
            }
            let value = json.flatMap { try? JSONDecoder().decode([Answer].self, from: $0) }?.first
            answers[peer] = value.map { .success($0) } ?? .failure(GD2Error(.unavailable, "down"))
        }
    }

    /// An array of one response, or nil for a node that is down.
    private func answer(_ name: String, _ argument: Any, on node: UInt64) -> (any Encodable)? {
        state.withLock { state -> (any Encodable)? in
            guard !state.down.contains(node) else { return nil }
            switch name {
            case BackupCalls.start.name:
                if let spec = argument as? BackupSpec { state.started.append((node, spec)) }
                return [true]
            case BackupCalls.poll.name:
                let isKnown = state.started.contains { $0.spec.run == argument as? String }
                let isCleaning = state.started.last?.spec.operation == .clean
                let report = (isCleaning ? state.cleaningReport : nil) ?? state.report
                return [isKnown ? report : nil]
            case BackupCalls.deliver.name:
                state.delivered = (argument as? BackupEvidence.Delivery)?.evidence
                return [true]
            case BackupCalls.tally.name:
                guard var tally = argument as? BrickTally else { return nil }
                tally.cursor = []
                tally.files = 10 * Int64(node)
                tally.names?.buckets[0] = 10 * Int64(node)
                return [tally]
            case BackupCalls.oldPaths.name: return [state.oldPaths]
            case BackupCalls.fullBricks.name: return [state.fullBricks]
            case HealCalls.pending.name:
                return [[Int(node) - 1: HealCount(entries: 1, isOnline: true)]]
            case HealCalls.notes.name:
                let note = HealNote(gfid: "1", path: "/", accused: state.accused)
                return [[Int(node) - 1: PendingHeals(files: [note], isPart: false)]]
            case LimitCalls.usage.name: return [[String: LimitCalls.Usage]()]
            case SnapshotCalls.offers.name:
                return [[Int(node) - 1: SnapshotSupport(problem: "not on btrfs")]]
            default: return [true]
            }
        }
    }
}
