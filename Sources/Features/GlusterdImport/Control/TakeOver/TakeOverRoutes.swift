import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI

enum TakeOverRoutes {
    static let all = [
        route(
            API.importBegin, "the import would begin on", check: { try await $0.checkStart() },
            change: { step, call in
                try await step.begin()
                // glusterd may have settings but no volumes.
                try await ClusterSettings.bringOnce(step.cluster, for: call)
            }),
        route(
            API.importStart, "gd2 would replace glusterd on",
            check: { try await $0.checkStart() },
            change: { step, _ in try await step.start() }),
        route(
            API.importBack, "glusterd would be restored on", check: { try await $0.checkBack() },
            change: { step, call in try await step.back(for: call) }),
        route(
            API.importFinish, "glusterd's files would be archived on",
            check: { try $0.checkFinish() },
            change: { step, _ in try await step.finish() }),
    ]

    private static func route(
        _ route: APIRoute<Void, ImportNodeReq, Void>, _ effect: String,
        check: @escaping @Sendable (TakeOver) async throws -> Void,
        change: @escaping @Sendable (TakeOver, RouteCall) async throws -> Void
    ) -> FeatureRoute {
        route.change(
            plan: { body, _, core in
                let step = try await TakeOver(body, core)
                try await check(step)
                return DryRunInfo(
                    changes: step.chosen.map {
                        PendingChange(.set, "glusterd/\($0.name)", "\(effect) \($0.name)")
                    })
            },
            answer: { body, call, core in try await change(TakeOver(body, core), call) })
    }
}
