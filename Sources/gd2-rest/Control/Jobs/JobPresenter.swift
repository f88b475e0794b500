import Formats
import FoundationEssentials
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization
import Transaction

/// Reads the jobs in a mirror, and caches each decoded record until it changes.
final class JobReader: Sendable {
    private struct Known {
        var modRevision: Int64
        var job: JobRecord?
    }

    private let known = Mutex<[String: Known]>([:])

    /// Returns all jobs in `view`, oldest first.
    func records(_ view: MirrorView) -> [JobRecord] {
        guard let prefix = view.identity?.keys.jobs else { return [] }
        // Match only `jobs/<id>`, not the keys below it.
        let length = prefix.utf8.count + 36
        let values = view.values.below(prefix).filter { $0.key.utf8.count == length }
        return known.withLock { known in
            var now: [String: Known] = [:]
            for value in values {
                if let before = known[value.key], before.modRevision == value.modRevision {
                    now[value.key] = before
                } else {
                    let job = try? RecordCoding.decode(JobRecord.self, from: value.value)
                    now[value.key] = Known(modRevision: value.modRevision, job: job)
                }
            }
            known = now
            return now.values.compactMap(\.job).sorted {
                ($0.startedMs, $0.id) < ($1.startedMs, $1.id)
            }
        }
    }
}

/// Converts jobs to their API form. A job's record is written when it starts and when it finishes.
/// In between, its progress comes from its journal and the nodes' reports.
struct JobPresenter: Sendable {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let cluster: ClusterReader

    static func record(_ id: JobID, _ view: MirrorView) -> JobRecord? {
        view.identity.flatMap { view.values[$0.keys.job(id)] }
            .flatMap { try? RecordCoding.decode(JobRecord.self, from: $0.value) }
    }

    /// Returns the job from the mirror, or from the store if the mirror does not have it yet.
    func stored(_ id: JobID) async throws -> JobRecord? {
        if let known = Self.record(id, mirror.view) { return known }
        let key = try await mirror.identity(of: store).keys.job(id)
        guard let found = try await store.get(key) else { return nil }
        return try RecordCoding.decode(JobRecord.self, from: found.value)
    }

    /// Waits for the job to finish and returns it, or nil on timeout.
    func ended(_ id: JobID, within limit: Duration) async throws -> JobRecord? {
        do {
            let view = try await mirror.first(timeout: limit) { view in
                Self.record(id, view)?.state.hasEnded == true
            }
            return Self.record(id, view)
        } catch StoreError.timedOut { return nil }
    }

    func info(_ job: JobRecord) -> JobInfo { info(job, mirror.view) }

    func info(_ job: JobRecord, _ view: MirrorView) -> JobInfo {
        info(job, view, ClusterCleanups(view))
    }

    func info(_ job: JobRecord, _ view: MirrorView, _ left: ClusterCleanups) -> JobInfo {
        let names = ClusterNames(cluster.current)
        var (state, progress) = (
            JobInfo.State(rawValue: job.state.rawValue) ?? .running, Self.progressOfEnd(job)
        )
        if !job.state.hasEnded {
            if let journal = journal(job, view) {
                (state, progress) = Self.progress(of: journal, names)
            } else if let task = job.task {
                progress = JobInfo.Progress(
                    done: task.percent, steps: 100, text: "\(task.percent)%, \(task.text)")
            } else if job.waitsFor != nil {
                progress = waiting(job, view)
            }
        }
        let leftByIt = left.of(job.id, names) { view.isAlive($0) }
        if !leftByIt.isEmpty { progress.missing = (progress.missing ?? []) + leftByIt }
        var info = JobInfo(
            id: job.id.description, operation: job.operation, object: job.object, state: state,
            progress: progress)
        info.by = job.by
        info.peerID = job.peer.description
        info.peer = names.name(of: job.peer)
        info.started = Self.time(job.startedMs)
        info.ended = job.endedMs.map(Self.time)
        if job.state == .done { info.result = job.result }
        info.error = job.error.map {
            JobInfo.Failure(
                code: $0.code, message: Redaction.text($0.message),
                fields: $0.fields.isEmpty ? nil : Redaction.fields($0.fields))
        }
        return info
    }

    private func journal(_ job: JobRecord, _ view: MirrorView) -> TransactionRecord? {
        let id = TransactionID(high: job.id.high, low: job.id.low)
        return view.identity.flatMap { view.values[$0.keys.transaction(id)] }
            .flatMap { try? RecordCoding.decode(TransactionRecord.self, from: $0.value) }
    }

    private static func progressOfEnd(_ job: JobRecord) -> JobInfo.Progress {
        let text =
            switch job.state {
            case .running, .undoing: "started"
            case .done: job.task?.text ?? "done"
            case .failed: "failed"
            case .cancelled: "cancelled"
            }
        return JobInfo.Progress(done: 0, steps: 0, text: text)
    }

    private static func progress(
        of journal: TransactionRecord, _ names: ClusterNames
    ) -> (JobInfo.State, JobInfo.Progress) {
        let count = journal.steps.count
        func text(_ numbers: Range<Int>, _ verb: String) -> String {
            let steps = journal.steps[numbers.clamped(to: 0..<count)]
            guard let first = steps.first else { return "finishing" }
            let peers = steps.map { names.name(of: $0.peer) }.joined(separator: ", ")
            let which =
                steps.count == 1
                ? "step \(steps.startIndex + 1)"
                : "steps \(steps.startIndex + 1) to \(steps.endIndex)"
            return "\(verb)\(which) of \(count): \(first.name.rawValue) on \(peers)"
        }
        switch journal.phase {
        case .running(let step):
            let running = journal.group(of: step)
            return (
                .running,
                JobInfo.Progress(done: running.lowerBound, steps: count, text: text(running, ""))
            )
        case .committed(let step):
            let done = min(step, count)
            return (
                .running,
                JobInfo.Progress(done: done, steps: count, text: text(done..<count, ""))
            )
        case .undoing(let step, _):
            let left = max(0, step + 1)
            return (
                .undoing,
                JobInfo.Progress(
                    done: left, steps: count, text: text(max(0, step)..<left, "undoing "))
            )
        }
    }

    private func waiting(
        _ job: JobRecord, _ view: MirrorView
    ) -> JobInfo.Progress {
        guard let keys = view.identity?.keys, let id = job.waitsFor,
            let volume = cluster.current.volumes[id],
            let revision = view.values[keys.job(job.id)]?.createRevision
        else { return JobInfo.Progress(done: 0, steps: 0, text: "waiting for nodes") }
        let peers = Set(volume.topology.allBricks.map(\.peer))
        let wait = NodeWait(volume: volume, revision: revision)
        let missing = wait.missing(view)
        let left = peers.count { !wait.isDone($0, view) }
        return JobInfo.Progress(
            done: peers.count - left, steps: peers.count,
            text: "\(peers.count - left) of \(peers.count.counted("node")) ready",
            missing: missing.isEmpty ? nil : missing.sorted())
    }

    private static func time(_ ms: Int64) -> String {
        Date(timeIntervalSince1970: Double(ms) / 1_000).formatted(.iso8601)
    }
}

/// Looks up the names of nodes.
struct ClusterNames {
    private let find: (PeerID) -> Peer?

    init(_ state: ClusterState) { find = { state.peers[$0] } }

    /// Decodes peer records on demand.
    init(view: MirrorView) {
        find = { peer in
            let stored = view.identity.flatMap { view.values[$0.keys.peer(peer)] }
            return stored.flatMap { try? RecordCoding.decode(Peer.self, from: $0.value) }
        }
    }

    /// Returns the node's name, or its peer ID if the name is unknown.
    func name(of peer: PeerID) -> String { find(peer)?.name ?? peer.description }

    /// Returns the host name that volfiles use for the node.
    func host(of peer: PeerID) -> String { find(peer)?.shownHost ?? peer.description }
}
