import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// A sample feature that makes volumes read-only and stores a file limit.
enum DemoFeature {
    static let option = "features.read-only"

    struct State: Hashable, Sendable, Codable {
        var volume: String
        var isEnabled: Bool
    }

    struct Limit: Sendable, Codable { var files: Int }

    private static let state = APIRoute<String, Void, State>(
        "DemoState", .get, "/v1/volumes/{volume}/demo", "")
    private static let enable = APIRoute<String, Void, Void>(
        "DemoEnable", .post, "/v1/volumes/{volume}/demo/enable", "")
    private static let limit = APIRoute<String, Limit, Void>(
        "DemoLimit", .post, "/v1/volumes/{volume}/demo/limit", "")

    private static let routes = [
        state.read { call, core in
            let volume = try await core.volume(call.volume)
            return State(volume: "\(volume.name)", isEnabled: volume.options[option] == "on")
        },
        enable.change { call, core in
            let name = try await core.volume(call.volume).name
            return DryRunInfo(changes: [
                PendingChange(.set, "volume/\(name)", "\(name) would be read-only")
            ])
        } answer: { call, core in
            let volume = try await core.volume(call.volume)
            try await core.setOptions([option: "on"], of: volume, for: call)
        },
        limit.change(
            plan: { _, _, _ in DryRunInfo(changes: []) },
            answer: { limit, call, core in
                let volume = try await core.volume(call.volume)
                try await core.setOptions(
                    ["user.files": "\(limit.files)", option: nil], of: volume, for: call)
            }),
    ]

    static func part(gate: FeatureGate? = nil) -> ControlPart {
        let options = [OwnedOption(option, command: "volume demo NAME enable")]
        return ControlPart(
            Feature(name: "demo", gate: gate, options: options), dependents: nil, credentials: nil,
            routes: routes,
            checks: [HealthCheck("demo", codes: ["DEMO_OFF"], examine: DemoFeature.examine)])
    }

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        return volumes.map { volume in
            FeatureFinding(
                code: "DEMO_OFF", isError: volume.options[option] != "on", volume: volume.name,
                why: "anybody can write", next: "make it read-only",
                command: "volume demo \(volume.name) enable")
        }
    }
}
