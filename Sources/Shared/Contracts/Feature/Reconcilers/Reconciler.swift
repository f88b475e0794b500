public import GlusterModel

/// A background task, as shown by `glustercli task list`. A ``ReconcilerDriver`` runs it.
public struct Reconciler<Context: Sendable>: Sendable {
    public let name: String
    /// A one-sentence description for users.
    public let summary: String
    public let schedule: ReconcilerSchedule
    /// A run that takes longer than this is reported as stuck. The run is not cancelled, because it
    /// may be in the middle of a mount or a transaction. Its calls and child processes have their
    /// own deadlines.
    public let deadline: Duration
    /// The maximum number of runs that start at the same time.
    public let concurrency: Int
    let runs: @Sendable (Context) async throws -> [ReconcilerRun]

    /// `runs` lists the work that is due. It must not block on a disk or on another node.
    public init(
        _ name: String, summary: String, schedule: ReconcilerSchedule, deadline: Duration,
        concurrency: Int = 1,
        runs: @escaping @Sendable (Context) async throws -> [ReconcilerRun]
    ) {
        self.name = name
        self.summary = summary
        self.schedule = schedule
        self.deadline = deadline
        self.concurrency = concurrency
        self.runs = runs
    }
}

public enum ReconcilerSchedule: Hashable, Sendable {
    case every(Duration)
    /// Starts this long after the store changes, and repeats at the same interval until no work is
    /// left.
    case afterChanges(Duration)
}

/// A task's work on one subject. A hung run does not block the runs for other subjects.
public struct ReconcilerRun: Sendable {
    /// For example `volume gv0`. Empty if the task has a single subject.
    let subject: String
    let body: @Sendable () async throws -> Void

    public init(_ subject: String = "", _ body: @escaping @Sendable () async throws -> Void) {
        self.subject = subject
        self.body = body
    }

    public init(_ volume: Volume, _ body: @escaping @Sendable () async throws -> Void) {
        self.init("volume \(volume.name)", body)
    }
}

/// A task that runs in gd2-brickd.
public typealias NodeReconciler = Reconciler<any NodeTools>

extension Reconciler where Context == any NodeTools {
    /// Runs twice a minute for each matching volume that has a brick on this node.
    public static func forEachVolume(
        _ name: String, summary: String, includesStopped: Bool = false,
        where isNeeded: @escaping @Sendable (Volume) -> Bool,
        run: @escaping @Sendable (Volume, any NodeTools) async throws -> Void
    ) -> Self {
        let isDue: @Sendable (Volume) -> Bool = {
            (includesStopped || $0.head.state == .started) && isNeeded($0)
        }
        return Self(
            name, summary: summary, schedule: .every(.seconds(30)), deadline: .seconds(60)
        ) { node in
            let volumes: [Volume] =
                includesStopped ? await node.managedVolumes() : await node.startedVolumes()
            return volumes.filter(isDue).map { listed in
                ReconcilerRun(listed) {
                    // The volume may have changed while this run was queued.
                    guard let volume = await node.volume(listed.id), isDue(volume) else { return }
                    try await run(volume, node)
                }
            }
        }
    }
}

/// A task that runs in gd2-rest. It is paused while the store is unreachable and during an import.
public typealias ControlReconciler = Reconciler<ControlContext>

public struct ControlContext: Sendable {
    /// The node that runs the task.
    public let node: PeerID
    public let core: any VolumeCore
    /// The store's revision, which stays the same while the cluster is idle.
    public let revision: Int64

    public init(node: PeerID, core: any VolumeCore, revision: Int64 = 0) {
        self.node = node
        self.core = core
        self.revision = revision
    }
}

extension Reconciler where Context == ControlContext {
    /// Runs on every node, by default four times a minute.
    public static func periodic(
        _ name: String, summary: String, every period: Duration = .seconds(15),
        deadline: Duration = .seconds(120),
        run: @escaping @Sendable (PeerID, any VolumeCore) async throws -> Void
    ) -> Self {
        Self(name, summary: summary, schedule: .every(period), deadline: deadline) { context in
            [ReconcilerRun { try await run(context.node, context.core) }]
        }
    }
}
