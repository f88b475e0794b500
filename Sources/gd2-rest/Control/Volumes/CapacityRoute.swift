import FeatureControl
import GD2Error
import RESTAPI

/// `GET /v1/capacity`. This route is not in the devices feature, because a feature sees only the
/// caller's volumes, and capacity depends on all volumes.
struct CapacityRoute: Sendable {
    let core: FeatureCore

    private static let bricksMax = 64

    var listed: [RouteHandler] {
        [
            .read(API.volumeCapacity) { call in
                var request = VolCreateReq(name: call.query["volume"] ?? "", subvols: [])
                if !request.name.isEmpty { try call.caller.grant.require(volume: request.name) }
                request.provisioner = call.query["provisioner"]
                request.deviceTags = call.query["device-tags"].map(Self.list)
                request.limitZones = call.query["zones"].map(Self.list)
                request.snapshot = try call.flag("snapshot")
                let bricks = try Self.count("bricks", call, atMost: Self.bricksMax)
                return try await DevicePlanner.capacity(
                    for: request, bricks: bricks,
                    dataBricks: Self.count("data-bricks", call, atMost: bricks), core)
            }
        ]
    }

    private static func list(_ text: String) -> [String] {
        text.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    private static func count(_ name: String, _ call: APICall, atMost: Int) throws(GD2Error) -> Int
    {
        guard let count = Int(call.query[name] ?? "1"), (1...atMost).contains(count) else {
            throw GD2Error(.invalid, "parameter \(name) must be a number from 1 to \(atMost)")
        }
        return count
    }
}
