import BlockVolumesAPI
import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// GlusterD2's routes of block volumes.
enum BlockRoutes {
    private static let path = "/v1/blockvolumes/{provider}"

    static let all: [FeatureRoute] = [
        .get("BlockList", path) { call, core in try await book(call, core).all() },
        .get("BlockGet", path + "/{name}") { call, core in
            let (image, volume) = try await book(call, core).known(name(call))
            return image.info(in: volume)
        },
        create, delete,
    ]

    private static let create: FeatureRoute = {
        var route = FeatureRoute.post(
            "BlockCreate", path, absent: BlockVolumeCreateReq(name: "", size: nil),
            plan: { request, call, core in try await book(call, core).planCreate(request) },
            answer: { request, call, core in try await book(call, core).create(request) })
        route.absent = nil
        route.location = {
            ($0 as? BlockVolumeInfo).map { "/v1/blockvolumes/virtblock/\($0.name)" }
        }
        return route
    }()

    private static let delete: FeatureRoute = {
        var route = FeatureRoute.delete("BlockDelete", path + "/{name}", plan: planDelete) {
            call, core in try await book(call, core).delete(name(call))
        }
        route.saysNoContent = true
        return route
    }()

    private static func planDelete(_ call: RouteCall, _ core: any VolumeCore) async throws
        -> DryRunInfo
    {
        try await book(call, core).planDelete(name(call))
    }

    private static func name(_ call: RouteCall) -> String { call.parameters["name"] ?? "" }

    private static func book(_ call: RouteCall, _ core: any VolumeCore) throws(GD2Error)
        -> BlockBook
    {
        guard call.parameters["provider"] == "virtblock" else {
            throw GD2Error(
                .notFound,
                "the only provider of block volumes is virtblock: gd2 exports nothing over iSCSI")
        }
        return BlockBook(core: core, call: call)
    }
}
