import EventLoops
import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

/// Lists and starts the background tasks of the cluster's nodes.
struct ClusterTasks: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks

    /// Queries all nodes if `node` is nil. Throws `notFound` for an unknown task or node.
    func list(_ name: String?, on node: String?) async throws -> TaskList {
        let responses = await nodes.query(
            TaskCalls.list, TaskFilter(name: name), on: try await peers(node))
        return try list(responses, of: name)
    }

    /// Starts the task and waits up to `Limits.taskRunWait` for it to finish.
    func run(_ name: String, on node: String?) async throws -> TaskList {
        let (filter, clock) = (TaskFilter(name: name), nodes.local.clock)
        let end = clock.now() + Limits.taskRunWait
        var responses = await nodes.perform(TaskCalls.run, filter, on: try await peers(node))
        while clock.now() < end {
            let running = responses.filter { _, response in
                (try? response.get())?.tasks.contains(where: \.isRunning) == true
            }
            if running.isEmpty { break }
            try await clock.sleep(Limits.taskRunPoll)
            let newer = await nodes.query(TaskCalls.list, filter, on: Set(running.keys))
            responses.merge(newer) { $1 }
        }
        return try list(responses, of: name)
    }

    /// Reports only stuck tasks. The tasks of an unreachable node or daemon are not checked.
    func findings() async -> [FindingInfo] {
        let responses = await nodes.query(
            TaskCalls.list, TaskFilter(onlyStuck: true), on: servers(cluster.reader.current),
            within: nodes.local.waits.read)
        return merge(responses).tasks.map { task in
            FindingInfo(
                code: "TASK_STUCK", severity: "error", kind: "node", name: task.node,
                why: "task \(task.name) of \(task.program) is stuck (\(task.message ?? ""))",
                next: "check the node for a hung disk or process",
                command: "glustercli task list --node \(task.node)")
        }
    }

    private func servers(_ state: ClusterState) -> Set<PeerID> {
        Set(state.peers.values.filter { !$0.isWitness }.map(\.id))
    }

    private func peers(_ node: String?) async throws -> Set<PeerID> {
        let state = try cluster.current()
        guard let node else { return servers(state) }
        let peer = try await cluster.local.names.peer(node, in: state)
        guard !peer.isWitness else {
            throw GD2Error(
                .invalid,
                "\(peer.name) is a witness (a quorum-only node) and runs no background tasks")
        }
        return [peer.id]
    }

    private func list(_ responses: [PeerID: Result<NodeTasks, GD2Error>], of name: String?)
        throws(GD2Error) -> TaskList
    {
        let list = merge(responses)
        guard let name, list.tasks.isEmpty, list.missing.isEmpty else { return list }
        throw GD2Error(.notFound, "task \(name) does not exist; see glustercli task list")
    }

    private func merge(_ responses: [PeerID: Result<NodeTasks, GD2Error>]) -> TaskList {
        var list = TaskList(tasks: [], missing: [])
        for (peer, response) in responses {
            let node = nodes.name(of: peer)
            let found: NodeTasks
            do { found = try response.get() } catch {
                // A timeout names gd2-store, which only relays the call.
                let timeout = "the request to gd2-brickd timed out; run glustercli doctor"
                found = NodeTasks([], problem: error.code == .timedOut ? timeout : error.message)
            }
            for var task in found.tasks {
                task.node = node
                list.tasks.append(task)
            }
            if let problem = found.problem {
                list.missing.append(MissingNode(peerID: "\(peer)", name: node, message: problem))
            }
        }
        list.tasks.sort { ($0.node, $0.name) < ($1.node, $1.name) }
        list.missing.sort { $0.name < $1.name }
        return list
    }
}
