import BrickAPI
import Daemon
import Feature
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Transaction

/// Runs the steps of transactions on this node. It reads each step from the journal, rejects
/// outdated coordinators, and delegates to the step's ``StepAction``. Each step, and each undo, may
/// run more than once.
actor StepRunner {
    private let store: any KeyValueStore
    private let mirror: StoreMirror
    private let actions: [StepName: any StepAction]
    private let node: any NodeTools
    private var fences: Fences
    private let former: FormerVolumes?
    /// Returns the IDs of a volume's bricks in the newest view.
    private let storedBricks: @Sendable (VolumeID) -> [BrickID]
    /// The locked objects that a step is working on, each with the steps queued behind it.
    private(set) var waiting: [String: [CheckedContinuation<Void, Never>]] = [:]
    private let log: Logger

    /// The names of `actions` must be unique.
    init(
        store: any KeyValueStore, mirror: StoreMirror, actions: [any StepAction],
        node: any NodeTools, fences: Fences, former: FormerVolumes? = nil,
        storedBricks: @escaping @Sendable (VolumeID) -> [BrickID] = { _ in [] }, log: Logger
    ) {
        self.store = store
        self.mirror = mirror
        self.actions = Dictionary(uniqueKeysWithValues: actions.map { ($0.name, $0) })
        self.node = node
        self.fences = fences
        self.former = former
        self.storedBricks = storedBricks
        self.log = log
    }

    func run(_ command: StepCommand) async throws {
        FailPoint.pass("brickd-step")
        let identity = try await mirror.identity(of: store)
        let (record, revision) = try await record(command, identity)
        guard record.steps.indices.contains(command.step) else {
            throw GD2Error(
                .invalid, "transaction \(command.transaction) has no step \(command.step)")
        }
        let step = record.steps[command.step]
        guard step.peer == identity.peer else {
            throw GD2Error(
                .invalid,
                "job step \(command.step) is assigned to node \(step.peer), not to this node")
        }
        let action = try action(of: step)
        var marksIn: MirrorView?
        if action.marksBricks, !command.isUndo {
            let view = try await view(with: revision, in: record.fence.epoch)
            for left in PendingCleanups.of(identity.peer, in: view) where left.touches(step) {
                try await clean(left)
            }
            marksIn = view
        }
        await begin(at: record.lock)
        defer { end(at: record.lock) }
        guard command.fence == record.fence,
            try fences.admits(command.fence, isUndo: command.isUndo, for: record.lock)
        else {
            throw GD2Error(
                .preconditionFailed,
                "another gd2-rest process has taken over this change (transaction \(record.id))")
        }
        log.notice(
            command.isUndo ? "undoing step" : "running step",
            metadata: [
                "txn": "\(record.id)", "step": "\(step.name.rawValue)",
                "volume": "\(step.arguments.name)",
            ])
        if let marksIn { try checkAlone(record, command.step, marksIn, identity) }
        try await perform(step, action, isUndo: command.isUndo, record.fence)
        FailPoint.pass("brickd-step-done")
    }

    /// Runs a cleanup that a coordinator deferred while this node was unreachable. Directories that
    /// now belong to another volume are left unchanged. From then on, delayed requests from that
    /// coordinator are rejected.
    func clean(_ left: PendingCleanup) async throws {
        let action = try action(of: left.step)
        await begin(at: left.lock)
        defer { end(at: left.lock) }
        // A newer fence with the same name is irrelevant, because its volume has a different ID.
        _ = try fences.admits(left.fence, isUndo: left.isUndo, for: left.lock)
        log.notice(
            "running deferred cleanup",
            metadata: [
                "txn": "\(left.transaction)", "step": "\(left.step.name.rawValue)",
                "volume": "\(left.step.arguments.name)",
            ])
        var step = left.step
        if step.name == .removeBricks
            || left.isUndo && action.marksBricks && step.name != .resetBrick
        {
            // The volume may have been attached again while this node was down.
            let stored = storedBricks(step.arguments.volume)
            step.arguments.bricks.removeAll { stored.contains($0.id) }
        }
        try await perform(step, action, isUndo: left.isUndo, left.fence)
    }

    private func perform(
        _ whole: Step, _ action: any StepAction, isUndo: Bool, _ fence: FencingToken
    ) async throws {
        // Other undos, such as those of snapshots, rely on the state of the disk.
        let isUndoOfNewBricks = isUndo && action.marksBricks
        var step = whole
        if let former, isUndoOfNewBricks || !isUndo {
            step = try await former.remainder(of: whole, isUndo: isUndo, in: fence.epoch)
        }
        if isUndo {
            try await action.undo(step, on: node)
        } else {
            try await action.run(step, on: node)
        }
    }

    private func action(of step: Step) throws(GD2Error) -> any StepAction {
        if let action = actions[step.name] { return action }
        // With `unavailable`, an undo that keeps failing is deferred until this node is upgraded.
        throw GD2Error(
            .unavailable,
            "gd2-brickd on this node does not support the job step \(step.name.rawValue); "
                + "upgrade gd2 on this node"
        )
    }

    // MARK: One step at a time for each object

    /// Waits for the step that is working on `object`. Otherwise an undo could overtake a running
    /// step, and the rest of that step would never be undone.
    private func begin(at object: String) async {
        guard waiting[object] != nil else {
            waiting[object] = []
            return
        }
        await withCheckedContinuation { waiting[object, default: []].append($0) }
    }

    private func end(at object: String) {
        guard let next = waiting[object]?.first else {
            waiting[object] = nil
            return
        }
        waiting[object]?.removeFirst()
        next.resume()
    }

    // MARK: Reading the journal and the mirror

    private func record(
        _ command: StepCommand, _ identity: StoreIdentity
    ) async throws -> (TransactionRecord, revision: Int64) {
        let key = identity.keys.transaction(command.transaction)
        // The journal was just written, so waiting for the mirror is faster than a query.
        if command.journaled > 0 {
            _ = try? await mirror.wait(for: command.journaled, timeout: Limits.journalWait)
        }
        // The mirrored journal is sufficient. Its steps never change, and a late request from an
        // older coordinator is rejected by the fence or undone by the newer coordinator.
        if let seen = mirror.view.values[key],
            let record = try? RecordCoding.decode(TransactionRecord.self, from: seen.value)
                .locked(at: seen.createRevision), record.fence == command.fence
        {
            return (record, seen.modRevision)
        }
        guard let value = try await store.get(key) else {
            throw GD2Error(.notFound, "transaction \(command.transaction) does not exist")
        }
        let record = try RecordCoding.decode(TransactionRecord.self, from: value.value)
            .locked(at: value.createRevision)
        return (record, value.modRevision)
    }

    /// Returns a view with everything that was written before the journal, including each volume
    /// that has a brick on this node or is about to get one. A view from before a store restore
    /// can have a higher revision.
    private func view(with revision: Int64, in epoch: Epoch) async throws -> MirrorView {
        do {
            return try await mirror.first(timeout: Limits.viewWait) {
                $0.revision >= revision && $0.identity?.epoch ?? epoch >= epoch
            }
        } catch {
            throw GD2Error(
                .unavailable,
                "this node has not received the latest configuration changes yet (\(error)); "
                    + "try again"
            )
        }
    }

    /// Two transactions on one directory would each mistake the other's xattrs for the original
    /// state.
    private func checkAlone(
        _ record: TransactionRecord, _ step: Int, _ view: MirrorView, _ identity: StoreIdentity
    ) throws {
        let unfinished = view.values.below(identity.keys.transactions)
            .compactMap { try? RecordCoding.decode(TransactionRecord.self, from: $0.value) }
        guard let conflict = record.conflict(of: step, among: unfinished) else { return }
        let volume = conflict.transaction.steps.first?.arguments.name.description ?? "?"
        throw GD2Error(
            .conflict,
            "brick \(conflict.path) is in use by an unfinished job "
                + "(\(conflict.transaction.operation.rawValue) on volume \(volume)); "
                + "try again when the job has finished",
            fields: ["brick": conflict.path.description])
    }
}
