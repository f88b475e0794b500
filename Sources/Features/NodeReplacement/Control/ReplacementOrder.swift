import Feature
import FeatureModel
import GD2Error
import GlusterModel
import StoreSchema

extension ControlPart {
    static let nodeReplacement = ControlPart(
        .nodeReplacement, dependents: nil, credentials: nil, routes: [ReplacementStart.route],
        reconcilers: [RestoredNode.reconciler], workflows: [ReplacementOrder.workflow],
        checks: [ReplacementHealth.check, ReversionHealth.check])
}

/// One part of a node's replacement. It must be safe to repeat.
struct ReplacementTask {
    let id: String
    /// Returns nil when the task is complete, or else what it is waiting for.
    let run: () async throws -> String?
}

/// The latest replacement of a node, stored under the node's ID. The owner of its job does the
/// work, so an idle cluster does not poll for orders.
struct ReplacementOrder: Sendable, Codable {
    enum End: Sendable, Codable {
        case done, cancelled
        case failed(code: ErrorCode, message: String)
    }

    static let table = RecordTable<ReplacementOrder>(
        "node-replacements", gate: FeatureGate.dependents)
    /// The number of passes without progress after which a refusal ends the job. A lock or a brick
    /// that is starting can cause a brief refusal.
    static let refusalsMax = 5
    /// The same for a daemon that is unavailable.
    private static let outagesMax = 45
    private static let tasksPerPass = 16

    var old: PeerID
    /// The same as ``old`` if a new machine has taken over the node's ID.
    var new: PeerID
    var flags: [String: Bool] = [:]
    var discardData: Bool?
    /// Whether the user has confirmed that the old node is offline and stays offline.
    var isForced = false
    /// Identifies the pairing code that the machine has used, to recognise a repeated command.
    var codeChecksum: UInt32?
    var job: String?
    var finished: Set<String> = []
    var stalls = 0
    var end: End?

    /// The subject is the key of the order.
    static let workflow = Workflow(
        "replace-node",
        state: { key, core throws(GD2Error) in
            try await advance(key, core) { try await $0.stages(core) }
        },
        cancel: { key, core throws(GD2Error) in
            try await update(key, core) { $0.end = .cancelled }
        })

    func stages(_ core: any VolumeCore) async throws -> [[ReplacementTask]] {
        if old == new { return try await MachineTakeover(order: self, core: core).stages() }
        return try await BrickHandover(order: self, core: core).stages()
    }

    /// Shared storage is on the system disk.
    func brickFlags(for volume: Volume) -> [String: Bool] {
        guard volume.isSharedStorage else { return flags }
        return flags.merging(["allow-root-dir": true, "create-brick-dir": true]) { $1 }
    }

    /// Runs tasks of the first unfinished stage. A task that fails delays no other in its stage.
    static func advance(
        _ key: String, _ core: any VolumeCore,
        stages: (ReplacementOrder) async throws -> [[ReplacementTask]]
    ) async throws(GD2Error) -> Workflow.State {
        guard let order = try await table.current(core)[key] else {
            return .failed(
                GD2Error(
                    .conflict,
                    "cannot finish replacing the node: the store (etcd) was restored or recovered; "
                        + "run glustercli doctor, then repeat the command"))
        }
        if let end = order.end { return state(after: end) }
        var open: [[ReplacementTask]] = []
        do {
            for stage in try await stages(order) {
                let tasks = stage.filter { !order.finished.contains($0.id) }
                if !tasks.isEmpty { open.append(tasks) }
            }
        } catch { return try await order.stall([typed(error)], left: 1, core) }
        guard let tasks = open.first else { return try await order.finish(.done, core) }
        var completed = 0
        var waits: [String] = []
        var errors: [GD2Error] = []
        for task in tasks where completed < tasksPerPass {
            guard let now = try await table.current(core)[key], now.end == nil else { break }
            do {
                if let wait = try await task.run() {
                    waits.append(wait)
                    continue
                }
                try await update(key, core) { stored in
                    stored.finished.insert(task.id)
                    stored.stalls = 0
                }
                completed += 1
            } catch { errors.append(typed(error)) }
        }
        let left = open.joined().count - completed
        if completed == 0, waits.isEmpty, !errors.isEmpty {
            return try await order.stall(errors, left: left, core)
        }
        return .running(left: left, waits.first ?? "steps left: \(left)")
    }

    private func stall(_ errors: [GD2Error], left: Int, _ core: any VolumeCore)
        async throws(GD2Error) -> Workflow.State
    {
        let isOutage = errors.contains { $0.code == .unavailable || $0.code == .timedOut }
        guard stalls >= (isOutage ? Self.outagesMax : Self.refusalsMax) else {
            try await Self.update("\(old)", core) { $0.stalls += 1 }
            return .running(left: left, errors[0].message)
        }
        var lines: [String] = errors.prefix(3).map(\.message)
        if errors.count > lines.count { lines.append("and \(errors.count - lines.count) more") }
        if try await core.peers()[new]?.restoration != nil { lines.append(RestoredNode.advice) }
        lines.append("to continue afterwards, repeat the glustercli peer replace command")
        // Clients keep waiting for a job after an `unavailable` error.
        let code: ErrorCode = isOutage ? .conflict : errors[0].code
        return try await finish(
            .failed(code: code, message: lines.joined(separator: "\n")), core)
    }

    private func finish(_ end: End, _ core: any VolumeCore) async throws(GD2Error) -> Workflow.State
    {
        try await Self.update("\(old)", core) { stored in
            stored.end = end
            stored.finished = []
        }
        return Self.state(after: end)
    }

    private static func state(after end: End) -> Workflow.State {
        switch end {
        case .done: .done
        case .cancelled: .stopped
        case .failed(let code, let message):
            .failed(GD2Error(code, message))
        }
    }

    private static func typed(_ error: any Error) -> GD2Error {
        error as? GD2Error ?? GD2Error(.unavailable, "\(error)")
    }

    /// Changes the order unless it has ended.
    private static func update(
        _ key: String, _ core: any VolumeCore, _ change: (inout ReplacementOrder) -> Void
    ) async throws(GD2Error) {
        try await core.exclusively(Feature.nodeReplacement.name) {
            guard var order = try await table.current(core)[key], order.end == nil else { return }
            change(&order)
            try await table.set(key, order, core)
        }
    }
}
