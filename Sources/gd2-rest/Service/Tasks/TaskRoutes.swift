import Feature
import HTTPTypes
import Hummingbird
import RESTAPI

struct TaskRoutes: Sendable {
    let tasks: ClusterTasks

    var listed: [ListedRoute] {
        let list = ListedRoute.get("TaskList", "/v1/tasks", query: [.text("name"), .text("node")]) {
            request, _ in
            try await tasks.list(request.query("name")?.lowercased(), on: request.query("node"))
        }
        var run = ListedRoute(
            name: "TaskRun", method: .post, path: "/v1/tasks/{task}/run", response: TaskList.self,
            query: [.text("node")]
        ) { request, context in
            try Response.json(await tasks.run(name(context), on: request.query("node")))
        }.keptAround().planned { request, context in
            let found = try await tasks.list(name(context), on: request.query("node"))
            return DryRunInfo(
                changes: found.tasks.map {
                    PendingChange(
                        .start, "task/\($0.name)", "task \($0.name) would run on \($0.node)")
                }, notes: found.missing.map { "\($0.name): \($0.message)" })
        }
        run.ownAccess = RouteAccess(.operator, isScoped: false)
        run.worksBesideGlusterd = true
        return [list, run]
    }

    private func name(_ context: RESTContext) throws -> String {
        FeatureRoutes.decoded(try context.parameters.require("task")).lowercased()
    }
}
