import Feature
import FeatureAPI
import FeatureModel
import RESTAPI

extension ControlPart {
    static let reattach = ControlPart(
        .reattach, dependents: nil, credentials: nil, routes: ReattachRoutes.all,
        checks: [UnownedBricks.healthCheck])
}

enum ReattachRoutes {
    static let all = [
        route(API.volumeAttach) { former, request, call in
            try await former.attach(
                as: request.newName, fence: request.fence,
                discardsData: request.discardData == true, for: call)
        },
        route(API.volumeAbandon) { former, request, call in
            try await former.abandon(fence: request.fence, for: call)
        },
    ]

    /// In a dry run, `change` receives nil as its call.
    private static func route(
        _ api: APIRoute<String, AttachReq, Void>,
        _ change:
            @escaping @Sendable (SavedVolume, AttachReq, RouteCall?) async throws -> DryRunInfo
    ) -> FeatureRoute {
        api.change(
            plan: { request, call, core in
                try await change(SavedVolume(call.parameters["name"] ?? "", core), request, nil)
            },
            answer: { request, call, core in
                _ = try await change(
                    SavedVolume(call.parameters["name"] ?? "", core), request, call)
            })
    }
}
