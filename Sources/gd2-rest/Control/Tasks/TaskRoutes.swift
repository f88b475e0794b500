import RESTAPI

struct TaskRoutes: Sendable {
    let tasks: ClusterTasks

    var listed: [RouteHandler] {
        [
            .read(API.taskList) { call in
                try await tasks.list(call.query["name"]?.lowercased(), on: call.query["node"])
            },
            .change(API.taskRun, .around) { _, call in
                let found = try await tasks.list(call["task"].lowercased(), on: call.query["node"])
                return DryRunInfo(
                    changes: found.tasks.map {
                        PendingChange(
                            .start, "task/\($0.name)", "task \($0.name) would run on \($0.node)")
                    }, notes: found.missing.map { "\($0.name): \($0.message)" })
            } answer: { _, call in
                try await tasks.run(call["task"].lowercased(), on: call.query["node"])
            },
        ]
    }
}
