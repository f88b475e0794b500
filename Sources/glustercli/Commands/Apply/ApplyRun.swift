import CLIClient
import ClusterFormat
import EventLoops
import Formats
import GD2Error
import RESTAPI

/// Applies a cluster file, in rounds.
///
///     read the cluster -> plan -> dry runs -> confirm -> run steps until one is deferred
///            ^----------- afterwards, or after a temporary failure -----------'
///
/// Every step passes a dry run first. Each plan comes from the cluster alone, so an interrupted run
/// needs no journal.
final class ApplyRun {
    private let source: ClusterSource
    private let host: any ApplyHost
    private let clock: ServiceClock
    /// Peer IDs by the names in the file.
    private var identified: [String: String] = [:]
    /// The new nodes that need a pairing code.
    private var unpaired: [String: ClusterFile.Node] = [:]
    private var dryRuns: [[String]: DryRunInfo] = [:]
    private var done: Set<[String]> = []
    /// The last step, if its request failed but its change may have been saved.
    private var unfinished: (id: [String], error: GD2Error)?
    /// Read once, and only if the plan creates a volume.
    private var former: FormerVolumes?
    private var confirmed: Set<PendingChange> = []
    private var reported: Set<String> = []
    /// When each retry limit expires. A successful step resets them.
    private var deadlines: [Duration: Duration] = [:]

    init(_ source: ClusterSource, host: any ApplyHost, clock: ServiceClock = .system) {
        self.source = source
        self.host = host
        self.clock = clock
    }

    /// Returns the remaining steps. Throws if gd2-rest rejects one.
    func plan() async throws -> ApplyPlan {
        while true {
            do { return try await planOnce() } catch let error as GD2Error {
                try await pause(after: error)
            }
        }
    }

    /// Executes a plan that the user has seen, and returns the number of changes.
    func execute(_ first: ApplyPlan) async throws -> Int {
        reported.formUnion(first.notes.map { "note: \($0)" })
        reported.formUnion(first.steps.flatMap(\.risks).map { "! \($0.text)" })
        var current = first
        while !current.steps.isEmpty {
            try review(current)
            let total = done.count + current.steps.count
            do {
                for step in current.steps.prefix(while: { !$0.isDeferred }) {
                    reportOnce("[\(done.count + 1)/\(total)] \(step.change.text)")
                    try await run(step)
                }
            } catch let error as GD2Error { try await pause(after: error) }
            current = try await plan()
            if let unfinished, !current.steps.contains(where: { $0.id == unfinished.id }) {
                let advice =
                    "\nthe change is saved; check glustercli status, then repeat this command"
                throw GD2Error(unfinished.error.code, unfinished.error.message + advice)
            }
            unfinished = nil
        }
        guard current.postponed.isEmpty else {
            let advice = "\ncreate the missing directories, then repeat this command"
            throw GD2Error(.notFound, ApplyPlanner.summary(of: current.postponed) + advice)
        }
        return done.count
    }

    private func planOnce() async throws -> ApplyPlan {
        let limited = source.file.volumes.filter { !$0.quota.isEmpty }.map(\.name)
        var live = try await host.cluster(quotaOf: Set(limited))
        for node in NodeNames(source.file, live.peers, identified: identified).missing {
            try await identify(node)
        }
        // The request of an interrupted run may have added a node since the first read.
        if !Set(identified.values).isSubset(of: live.peers.map(\.id)) {
            live = try await host.cluster(quotaOf: Set(limited))
        }
        let nodes = NodeNames(source.file, live.peers, identified: identified)
        let planner = ApplyPlanner(source, live, nodes) { [host] in try host.secret(at: $0) }
        return try await checked(planner.makePlan())
    }

    /// Finds out whether the node is a member under another name, or has consented in advance.
    private func identify(_ node: ClusterFile.Node) async throws {
        do {
            _ = try await host.dryRun(node.joinRequest())
            unpaired[node.name] = nil
        } catch let error as GD2Error {
            if error.peerRefusal == .member {
                identified[node.name] = error.fields["peer-id"]
            } else if error.code == .notAllowed {
                unpaired[node.name] = node
            } else {
                throw located(error, at: ["nodes", node.name])
            }
        }
    }

    /// Adds the results of dry runs, and drops the steps that would change nothing.
    private func checked(_ draft: ApplyPlan) async throws -> ApplyPlan {
        var result = draft
        result.steps = []
        var pending: Set<ApplyStep.Effect> = []
        var errors: [GD2Error] = []
        for var step in draft.steps {
            step.isDeferred = !pending.isDisjoint(with: step.needs)
            do {
                if done.contains(step.id) {
                    if !step.isDeferred { try await requireEffect(of: step) }
                    continue
                }
                step.risks += try await risks(ofReusedName: step)
                if !step.isDeferred, dryRuns[step.id] == nil {
                    dryRuns[step.id] = try await check(step)
                }
            } catch let error as GD2Error {
                let problem = located(error, at: step.place)
                if Self.isTemporary(error) { throw problem }
                if step.stage == .limit, error.code == .notFound {
                    result.postponed.append(problem.message)
                    continue
                }
                errors.append(problem)
            }
            if let info = dryRuns[step.id] {
                if info.changes.isEmpty { continue }
                step.risks += Self.risks(in: info, isNew: step.change.action == .create)
                let effects = info.changes.filter { $0.effect != nil && $0.lost != true }
                result.notes += effects.map(\.text) + info.notes
            }
            pending.formUnion(step.provides)
            result.steps.append(step)
        }
        guard let first = errors.first else { return result }
        throw GD2Error(first.code, ApplyPlanner.summary(of: errors.map(\.message)))
    }

    /// Checks a finished step that is planned again. Only a dry run can compare secrets.
    private func requireEffect(of step: ApplyStep) async throws {
        if try await host.dryRun(step.request).changes.isEmpty { return }
        throw GD2Error(
            .conflict,
            "the cluster still differs after the step \"\(step.change.text)\"; check that all "
                + "nodes are upgraded, and that no other program reverts the change")
    }

    /// An empty volume would take over the clients and exports of the one that has the files.
    private func risks(ofReusedName step: ApplyStep) async throws -> [PendingChange] {
        guard step.stage == .space, step.change.action == .create else { return [] }
        if former == nil { former = try await host.formerVolumes() }
        let name = step.place[1]
        guard former?.detached.contains(name) != true else {
            throw GD2Error(
                .dependency,
                "volume \(name) has files on the nodes, but is missing from the restored store; "
                    + "run glustercli volume attach \(name) first")
        }
        guard former?.inTrash.contains(name) == true else { return [] }
        let text =
            "volume \(name) would be empty; to recover the deleted volume instead, run "
            + "glustercli trash restore \(name)"
        return [PendingChange(.create, step.change.object, text)]
    }

    /// The description of a new object already shows who can use it.
    private static func risks(in info: DryRunInfo, isNew: Bool) -> [PendingChange] {
        info.losses + info.changes.filter { !isNew && $0.object.hasPrefix("access/") }
    }

    private func check(_ step: ApplyStep) async throws -> DryRunInfo {
        if step.stage == .join {
            if let node = unpaired[step.place[1]] {
                let code = try await pairingCode(of: node, isDryRun: true)
                if let code { _ = try await host.dryRun(node.joinRequest(code: code)) }
            }
            return DryRunInfo(changes: [step.change])
        }
        let info = try await host.dryRun(step.request)
        // A cluster option can delete the shared storage volume.
        if step.stage == .clusterOptions,
            let gone = info.changes.first(where: { $0.action == .delete })
        {
            throw GD2Error(
                .dependency,
                "apply never deletes data, but \(gone.text); use glustercli volume set all")
        }
        // gd2-rest makes space for new bricks by emptying the trash.
        guard step.stage == .space, let loss = info.losses.first else { return info }
        throw GD2Error(
            .dependency,
            "apply never deletes data, but \(loss.text); add a device, or see "
                + "glustercli trash empty --help")
    }

    private func pairingCode(of node: ClusterFile.Node, isDryRun: Bool) async throws -> String? {
        if let path = node.codeFile {
            // The file can have the code, or the whole command that `peer pair` prints.
            let text = try host.secret(at: source.resolve(path)).text
            return String(text.split(whereSeparator: { $0.isWhitespace }).last ?? "")
        }
        guard let destination = node.ssh else {
            throw GD2Error(
                .notAllowed,
                "cannot add \(node.name) without its consent; set ssh or code-file for it, or put "
                    + "the same /etc/gd2/probe-token on both nodes")
        }
        return try await host.pair(over: destination, isDryRun: isDryRun)
    }

    /// Shows what the first plan could not contain, and prompts once for each risk.
    private func review(_ plan: ApplyPlan) throws {
        for note in plan.notes { reportOnce("note: \(note)") }
        let risks = plan.steps.flatMap(\.risks).filter { !confirmed.contains($0) }
        guard !risks.isEmpty else { return }
        for risk in risks { reportOnce("! \(risk.text)") }
        let prompt = "Accept the effects marked with \"!\"?"
        do { try host.confirm(prompt) } catch {
            if done.isEmpty { throw error }
            throw GD2Error(
                .invalid,
                "stopped after \(done.count.counted("change")); repeat this command to see and "
                    + "confirm the rest")
        }
        confirmed.formUnion(risks)
    }

    private func run(_ step: ApplyStep) async throws {
        do {
            var request = step.request
            if step.stage == .join, let node = unpaired[step.place[1]] {
                request = node.joinRequest(code: try await pairingCode(of: node, isDryRun: false))
            }
            // Earlier steps have used space since the first dry run.
            if step.stage == .space { _ = try await check(step) }
            try await host.send(request, for: step)
        } catch let error as GD2Error {
            let problem = located(error, at: step.place)
            dryRuns[step.id] = nil
            if step.stage.savesFirst, ExitStatus(error.code) == .unavailable {
                unfinished = (step.id, problem)
            }
            throw problem
        }
        done.insert(step.id)
        deadlines = [:]
    }

    /// Waits before the next attempt, or throws `error` if there will be none.
    private func pause(after error: GD2Error) async throws {
        let isTemporary = Self.isTemporary(error)
        // A conflict that names a job is that job's result, such as its cancellation.
        let isRace = error.code == .conflict && error.fields["job"] == nil
        guard isTemporary || isRace || error.code == .preconditionFailed else { throw error }
        let limit = isTemporary ? ApplyLimits.busyTime : ApplyLimits.conflictTime
        if isTemporary { deadlines[ApplyLimits.conflictTime] = nil }
        if let deadline = deadlines[limit] {
            guard clock.now() < deadline else { throw error }
        } else {
            deadlines[limit] = clock.now() + limit
            if isTemporary { host.report("retrying: \(error.message)") }
        }
        try await clock.sleep(ApplyLimits.retryPause)
    }

    /// The conflict of a locked object names the operation that holds the lock.
    private static func isTemporary(_ error: GD2Error) -> Bool {
        ExitStatus(error.code) == .unavailable || error.peerRefusal == .busy
            || error.fields["operation"] != nil
    }

    private func located(_ error: GD2Error, at place: [String]) -> GD2Error {
        GD2Error(error.code, source.problem(error.message, at: place), fields: error.fields)
    }

    private func reportOnce(_ line: String) {
        if reported.insert(line).inserted { host.report(line) }
    }
}
