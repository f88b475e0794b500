import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// The GlusterD2 routes for block volumes.
enum BlockRoutes {
    static let all: [FeatureRoute] = [
        API.blockList.read { call, core in try await registry(call, core).all() },
        API.blockGet.read { call, core in
            let (image, volume) = try await registry(call, core).known(name(call))
            return image.info(in: volume)
        },
        API.blockCreate.change(
            location: { "/v1/blockvolumes/virtblock/\($0.name)" },
            plan: { request, call, core in try await registry(call, core).planCreate(request) },
            answer: { request, call, core in try await registry(call, core).create(request) }),
        API.blockDelete.change(
            plan: { call, core in try await registry(call, core).planDelete(name(call)) },
            answer: { call, core in try await registry(call, core).delete(name(call)) }),
    ]

    private static func name(_ call: RouteCall) -> String { call.parameters["name"] ?? "" }

    private static func registry(_ call: RouteCall, _ core: any VolumeCore) throws(GD2Error)
        -> BlockVolumeRegistry
    {
        guard call.parameters["provider"] == "virtblock" else {
            throw GD2Error(
                .notFound,
                "unsupported block volume provider; the only provider is \"virtblock\" (gd2 does "
                    + "not support iSCSI)")
        }
        return BlockVolumeRegistry(core: core, call: call)
    }
}
