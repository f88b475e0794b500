import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI

/// The API in OpenAPI 3.1 (https://spec.openapis.org/oas/v3.1.0), made from the routes and their
/// types.
struct OpenAPIDocument {
    let json: JSONValue
    private static let description =
        "Manages GlusterFS. Changes also take the parameter dry-run, and jobs take async. Both "
        + "alter the answer, to a DryRunInfo and a JobInfo: see docs/rest.md."

    init(_ routes: [ListedRoute]) throws {
        let schemas = Schemas()
        var paths: [String: [String: JSONValue]] = [:]
        for route in routes {
            let operation = try RouteOperation(route: route, schemas: schemas).json
            paths[Self.path(route), default: [:]][route.method.rawValue.lowercased()] = operation
        }
        _ = try schemas.schema(of: DryRunInfo.self)
        let failure = try schemas.schema(of: ErrorResponse.self)
        json = [
            "openapi": "3.1.0",
            "info": [
                "title": "gd2", "version": .string(suiteVersion),
                "description": .string(Self.description),
            ],
            "paths": .object(paths.mapValues(JSONValue.object)),
            "components": [
                "schemas": .object(schemas.named),
                "responses": [
                    "Failure": [
                        "description": "Why it was not done.",
                        "content": ["application/json": ["schema": failure]],
                    ]
                ],
                "securitySchemes": [
                    "token": [
                        "type": "http", "scheme": "bearer",
                        "description": "A user's token, or GD2's JWT. None is needed on rest.sock.",
                    ]
                ],
            ],
            "security": [["token": []], [:]],
        ]
    }

    /// The router's `**` is a parameter that may hold slashes.
    static func path(_ route: ListedRoute) -> String {
        guard route.path.hasSuffix("/**") else { return route.path }
        return route.path.dropLast(2) + (route.path.hasSuffix("options/**") ? "{option}" : "{path}")
    }

    /// As it is served, and kept in docs/openapi.json.
    func text() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(json), as: UTF8.self) + "\n"
    }
}
