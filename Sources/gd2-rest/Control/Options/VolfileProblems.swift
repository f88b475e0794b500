import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Reports the bricks and daemons that have not applied the options of their volume.
struct VolfileProblems: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks

    var listed: [RouteHandler] {
        [.read(API.volfileProblems) { try await problems(of: $0.volume) }]
    }

    func findings() async -> [FindingInfo] {
        let servers = cluster.reader.current.peers.values.filter { !$0.isWitness }
        let answers = await ask(.init(), of: Set(servers.map(\.id)))
        let problems = answers.values.flatMap { (try? $0.get()) ?? [] }
            .sorted { $0.message < $1.message }
        let unchecked = servers.sorted { $0.name < $1.name }.compactMap { server in
            guard case .failure(let error) = answers[server.id] else { return FindingInfo?.none }
            return Self.unchecked(server.name, error)
        }
        return Dictionary(grouping: problems) { "\($0.volume) \($0.kind)" }
            .sorted { $0.key < $1.key }.map {
                Self.finding($0.value[0], others: $0.value.count - 1)
            } + unchecked
    }

    /// Nil if gd2-brickd does not respond, which has its own finding, or is too old for this check.
    static func unchecked(_ node: String, _ error: GD2Error) -> FindingInfo? {
        guard ![.unavailable, .timedOut, .conflict].contains(error.code) else { return nil }
        return FindingInfo(
            code: "NOT_CHECKED", severity: "warning", kind: "node", name: node,
            why: "cannot check whether the node's GlusterFS processes use the current options: "
                + error.message,
            next: "check gd2-brickd on \(node)", command: "journalctl -u gd2-brickd")
    }

    private static func finding(_ problem: VolfileProblem, others: Int) -> FindingInfo {
        let restart =
            "stop and start the volume, or restart its bricks by taking one node at a time into "
            + "and out of maintenance (glustercli peer maintenance)"
        let next =
            switch problem.kind {
            case .rejected:
                "fix the reported error or undo the last option change. If the problem persists, "
                    + "\(restart). To list the modified options, run"
            case .needsRestart: "\(restart); to list the modified options, run"
            case .unconfirmed:
                "check that gd2-pmap and the affected process are responding on \(problem.node)"
            }
        let command =
            problem.kind == .unconfirmed
            ? "glustercli volume status \(problem.volume)"
            : "glustercli volume get \(problem.volume) modified"
        return FindingInfo(
            code: "OPTIONS_NOT_APPLIED", severity: problem.kind == .rejected ? "error" : "warning",
            kind: "volume", name: problem.volume,
            why: problem.message + (others == 0 ? "" : "; \(others + 1) processes are affected"),
            next: next, command: command)
    }

    /// Waits for the processes of a volume to apply its options, and returns those that did not.
    func problems(of name: String) async throws -> [VolfileProblem] {
        let state = try cluster.current()
        let volume = try cluster.volume(name, in: state)
        guard volume.head.state == .started else {
            await waitForHooks(of: volume)
            return []
        }
        let subject = VolfileCalls.Subject(
            volume: volume.id, revision: state.volumeRevisions[volume.id] ?? 0)
        let bricks = Dictionary(grouping: volume.topology.allBricks.filter(volume.isUp), by: \.peer)
        var problems: [VolfileProblem] = []
        for (peer, answer) in await ask(subject, of: Set(bricks.keys)) {
            switch answer {
            case .success(let found): problems += found
            case .failure(let error):
                let node = nodes.name(of: peer)
                problems += bricks[peer, default: []].map { brick in
                    VolfileProblem(
                        .unconfirmed, volume: "\(volume.name)", node: node,
                        message: "cannot confirm that brick \(node):\(brick.path) "
                            + "applied the new options: "
                            + error.message)
                }
            }
        }
        return problems.sorted { $0.message < $1.message }
    }

    /// Waits until the nodes with bricks have applied the latest change to a volume that is not
    /// started. A node runs its `pre` hook scripts first. An unreachable node runs them later.
    func waitForHooks(of volume: Volume, isDeleted: Bool = false) async {
        let state = cluster.reader.current
        var subject = VolfileCalls.Subject(
            volume: volume.id, revision: state.volumeRevisions[volume.id] ?? 1)
        subject.isDeleted = isDeleted
        _ = await ask(subject, of: Set(volume.topology.bricks.map(\.peer)))
    }

    /// Runs `delete` and waits for the hooks. The wait starts at the commit, so that it overlaps
    /// the steps that release the bricks.
    func waitForHooks(of volume: Volume, deletedBy delete: () async throws -> Void) async throws {
        async let overlapped: Bool = waitForHooks(onceDeleted: volume)
        try await delete()
        let hasWaited = await overlapped
        if !hasWaited { await waitForHooks(of: volume, isDeleted: true) }
    }

    /// Returns false if the deletion was not committed in time.
    private func waitForHooks(onceDeleted volume: Volume) async -> Bool {
        guard let key = cluster.mirror.view.identity?.keys.volumeHead(volume.id) else {
            return false
        }
        _ = try? await cluster.mirror.first(timeout: Limits.mirrorWait) { $0.values[key] == nil }
        guard cluster.mirror.view.values[key] == nil else { return false }
        await waitForHooks(of: volume, isDeleted: true)
        return true
    }

    private func ask(_ subject: VolfileCalls.Subject, of peers: Set<PeerID>) async
        -> [PeerID: Result<[VolfileProblem], GD2Error>]
    {
        var subject = subject
        subject.epoch = cluster.mirror.view.identity?.epoch
        return await nodes.query(
            VolfileCalls.problems, subject, on: peers,
            within: subject.settleLimit + subject.timeLimit + Limits.volfileProbe)
    }
}
