import Daemon
import Feature
import FoundationEssentials
import Glibc
import GlusterModel
import LocalGRPC
import Logging
import RESTAPI
import ServiceLifecycle
import StoreAPI
import StoreMirror

/// Runs gd2-rest's background tasks. gd2-brickd lists and starts them through a socket, because
/// other nodes cannot call gd2-rest.
struct BackgroundTasks: Service {
    private let driver: ReconcilerDriver<ControlContext>
    private let mirror: StoreMirror
    private let overload: StoreOverload
    private let listener: Int32?
    private let log: Logger

    init(
        _ reconcilers: [ControlReconciler], core: FeatureCore,
        _ context: DaemonContext<RESTConfiguration>
    ) {
        mirror = core.cluster.mirror
        overload = core.cluster.changeGate.overload
        log = context.log
        listener = Self.listen(context)
        driver = ReconcilerDriver(reconcilers, program: "gd2-rest", log: context.log) {
            let state = core.cluster.reader.current
            guard state.freshness == .current, let node = state.identity?.peer else {
                return .paused(reason: "the store is unreachable")
            }
            guard !state.peers.values.contains(where: \.isUnderGlusterd) else {
                return .paused(reason: "glusterd still manages some nodes")
            }
            return .ready(ControlContext(node: node, core: core, revision: state.revision))
        }
    }

    /// The tasks and the API do not depend on this socket, so a failure is only logged.
    private static func listen(_ context: DaemonContext<RESTConfiguration>) -> Int32? {
        let path = context.configuration.tasksSocket
        do {
            try FileManager.default.createDirectory(
                at: URL(filePath: path).deletingLastPathComponent(),
                withIntermediateDirectories: true)
            return try context.listener("tasks", or: .unix(path: path, mode: 0o600))
        } catch {
            context.log.warning("cannot open the tasks socket", metadata: ["error": "\(error)"])
            return nil
        }
    }

    func run() async throws {
        await withDiscardingTaskGroup { group in
            if let listener { group.addTask { try? await server(on: listener).run() } }
            group.addTask { await cancelWhenGracefulShutdown { await driver.run() } }
            group.addTask {
                await cancelWhenGracefulShutdown {
                    for await _ in mirror.changes() {
                        overload.refresh()
                        driver.noteChange()
                    }
                }
            }
        }
    }

    private func server(on listener: Int32) -> LocalServer {
        let method = LocalMethod<TaskCalls.Request, [TaskInfo]>(TaskCalls.method)
        let service = method.service(for: ["gd2-brickd"]) { [driver] in
            driver.list($0.filter, starts: $0.starts)
        }
        return LocalServer(
            listening: listener, callers: CallerTable(names: [:], self: geteuid()),
            services: [service], log: log)
    }
}
