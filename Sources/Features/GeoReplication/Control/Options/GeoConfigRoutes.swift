import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import RESTAPI

/// GD2's routes for the options of a session.
enum GeoConfigRoutes {
    static let all: [FeatureRoute] = [
        API.georepConfigGet.read { call, core in
            GeoOption.listed(try await SessionChange(call, core).session.options)
        },
        change(API.georepConfigSet) { $0 },
        change(API.georepConfigReset) { names in
            Dictionary(names.map { ($0, nil) }) { first, _ in first }
        },
    ]

    private static func change<Body: Decodable & Sendable>(
        _ route: APIRoute<(String, String), Body, [String: String]>,
        _ values: @escaping @Sendable (Body) -> [String: String?]
    ) -> FeatureRoute {
        route.change(
            plan: { body, call, core in
                let change = try await SessionChange(call, core)
                let options = try GeoOption.changed(change.session.options, by: values(body))
                return DryRunInfo(
                    changes: options == change.session.options
                        ? [] : [change.pending("would restart with the new options")])
            },
            answer: { body, call, core in
                try await SessionChange(call, core).change(for: call) { session throws(GD2Error) in
                    session.options = try GeoOption.changed(session.options, by: values(body))
                }.options
            })
    }
}
