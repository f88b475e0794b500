import Feature
import GD2Error
import GeoReplicationAPI
import RESTAPI

/// GD2's routes for the options of a session.
enum ConfigRoutes {
    private static let path = SessionRoutes.one + "/config"

    static let all: [FeatureRoute] = [
        .get("GeorepConfigGet", path) { call, core in
            GeoOption.listed(try await SessionChange(call, core).session.options)
        },
        change("GeorepConfigSet", .post, absent: [String: String?]()) { $0 },
        change("GeorepConfigReset", .delete, absent: [String]()) { names in
            Dictionary(names.map { ($0, nil) }) { first, _ in first }
        },
    ]

    private static func change<Body: Decodable & Sendable>(
        _ name: String, _ method: FeatureRoute.Method, absent: Body,
        _ values: @escaping @Sendable (Body) -> [String: String?]
    ) -> FeatureRoute {
        var route = FeatureRoute.post(
            name, path, absent: absent,
            plan: { body, call, core in
                let change = try await SessionChange(call, core)
                let options = try GeoOption.changed(change.session.options, by: values(body))
                return DryRunInfo(
                    changes: options == change.session.options
                        ? [] : [change.pending("would start again with other options")])
            },
            answer: { body, call, core in
                try await SessionChange(call, core).change(for: call) { session throws(GD2Error) in
                    session.options = try GeoOption.changed(session.options, by: values(body))
                }.options
            })
        route.method = method
        return route
    }
}
