import GD2Error
import GlusterModel
import RESTAPI

/// The routes that show what uses a volume or a node. A node's dependents can belong to any volume,
/// so its routes require a cluster-wide role.
struct DependentRoutes: Sendable {
    let core: FeatureCore

    var listed: [RouteHandler] {
        [
            .read(API.volumeDependents) { call in try await ofVolume(call) },
            .read(API.volumeAccess) { call in
                try await AccessSurvey(core: core).list(call.volume)
            },
            .read(API.peerDependents) { call in try await ofPeer(call) },
            .read(API.peerReplacePlan) { call in
                try await core.peerChanges.planReplace(call["peer"], force: call.flag("force"))
            },
        ]
    }

    private func ofVolume(_ call: APICall) async throws -> [DependentInfo] {
        let limited = core.limited(to: call.caller.grant)
        let volume = try await limited.volume(call.volume)
        return try await DependentSurvey.of(.volume(volume), limited).infos()
    }

    private func ofPeer(_ call: APICall) async throws -> [DependentInfo] {
        let peer = try await core.peer(call["peer"])
        return try await DependentSurvey.of(.node(peer.id), core).infos()
    }
}
