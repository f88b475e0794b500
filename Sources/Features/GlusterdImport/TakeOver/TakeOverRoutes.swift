import Feature
import GD2Error
import GlusterModel
import GlusterdImportAPI
import RESTAPI

enum TakeOverRoutes {
    static let all = [
        route(
            "Begin", "gd2 would get the volumes of", check: { try await $0.checkStart() },
            change: { step, _ in try await step.begin() }),
        route(
            "Start", "gd2 would take glusterd's place on", check: { try await $0.checkStart() },
            change: { step, _ in try await step.start() }),
        route(
            "Back", "glusterd would return to", check: { try await $0.checkBack() },
            change: { step, call in try await step.back(for: call) }),
        route(
            "Finish", "glusterd's files would be moved aside on", check: { try $0.checkFinish() },
            change: { step, _ in try await step.finish() }),
    ]

    private static func route(
        _ verb: String, _ effect: String,
        check: @escaping @Sendable (TakeOver) async throws -> Void,
        change: @escaping @Sendable (TakeOver, RouteCall) async throws -> Void
    ) -> FeatureRoute {
        .post(
            "Import\(verb)", "/v1/import/\(verb.lowercased())", body: ImportNodeReq.self,
            plan: { body, _, core in
                let step = try await TakeOver(body, core)
                try await check(step)
                return DryRunInfo(
                    changes: step.chosen.map {
                        PendingChange(.set, "glusterd/\($0.name)", "\(effect) \($0.name)")
                    })
            }, { body, call, core in try await change(TakeOver(body, core), call) })
    }
}
