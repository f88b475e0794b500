import Feature
import GD2Error
import GlusterModel
import LocalGRPC
import Logging
import RESTAPI
import VolumeData

/// Runs gd2-brickd's background tasks, and lists or starts them together with those of gd2-rest.
struct BackgroundTasks: Sendable {
    private let driver: ReconcilerDriver<any NodeTools>
    private let sampler: Sampler
    private let node: LocalNode
    private let newDirectories = NewDirectories()
    private let walks: DirectoryWalks
    private let walkRequests = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    private let restSocket: String

    init(
        node: LocalNode, certificate: NodeCertificate, firewall: FirewallController,
        labels: LabelWriter, restSocket: String, log: Logger
    ) {
        func task(
            _ name: String, _ summary: String, _ body: @escaping @Sendable () async throws -> Void
        ) -> NodeReconciler {
            NodeReconciler(
                name, summary: summary, schedule: .every(Limits.maintenanceEvery),
                deadline: Limits.taskDeadline
            ) { _ in [ReconcilerRun("", body)] }
        }
        sampler = Sampler(node.supervisor)
        self.node = node
        walks = DirectoryWalks(node, log: log)
        let own = [
            task("brick-certificate", "Renews the bricks' TLS certificate.") {
                try await certificate.renew(node.supervisor.cluster)
            },
            task("firewall", "Opens the required ports in firewalld.") {
                try await firewall.check()
            },
            sampler.reconciler, newDirectories.reconciler, walks.reconciler, labels.reconciler,
            DirectoryScan.reconciler { [walks, requests = walkRequests.continuation] id in
                try walks.requestWalk(of: id)
                requests.yield()
            },
        ]
        driver = ReconcilerDriver(
            own + NodePart.all.flatMap(\.reconcilers), program: "gd2-brickd", log: log
        ) { .ready(node) }
        self.restSocket = restSocket
    }

    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await driver.run() }
            group.addTask { for await _ in walkRequests.stream { driver.noteChange() } }
            group.addTask { await HeldWrites(node: node).run() }
            for await _ in await node.supervisor.changes() where await walks.hasWork() {
                driver.noteChange()
            }
        }
    }

    var handlers: [NodeHandler] {
        [
            NodeHandler(TaskCalls.list) { filter, _ in await list(filter, starts: false) },
            NodeHandler(TaskCalls.run) { filter, _ in await list(filter, starts: true) },
            sampler.handler,
            NodeHandler(MDSCalls.markNew) { id, node throws(GD2Error) in
                defer { driver.noteChange() }
                return try await newDirectories.watch(id, node)
            },
            NodeHandler(MDSCalls.copyACLs) { id, _ throws(GD2Error) in
                try await walks.copyACLs(in: id, wake: driver.noteChange)
            },
            NodeHandler(MDSCalls.refill) { emptied, _ throws(GD2Error) in
                try await walks.refill(emptied, wake: driver.noteChange)
            },
        ]
    }

    private func list(_ filter: TaskFilter, starts: Bool) async -> NodeTasks {
        let own = driver.list(filter, starts: starts)
        if filter.name != nil, !own.isEmpty { return NodeTasks(own) }
        do throws(GD2Error) {
            let others = try await LocalMethod<TaskCalls.Request, [TaskInfo]>(TaskCalls.method)
                .call(
                    TaskCalls.Request(filter, starts: starts), at: restSocket, of: "gd2-rest",
                    timeout: filter.onlyStuck ? Limits.stuckTasksWait : Limits.tasksWait)
            return NodeTasks(own + others)
        } catch { return NodeTasks(own, problem: error.message) }
    }
}
