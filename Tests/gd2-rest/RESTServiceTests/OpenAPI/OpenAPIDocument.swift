import FoundationEssentials
import GlusterModel
import RESTAPI

/// The API in OpenAPI 3.1 (https://spec.openapis.org/oas/v3.1.0), generated from the routes, their
/// types and the types' doc comments.
struct OpenAPIDocument {
    let json: JSONValue
    private static let description =
        "Manages GlusterFS. Every change also accepts `?dry-run=true` and then returns a "
        + "DryRunInfo. Changes that are jobs accept `?async=true` and then return a JobInfo. See "
        + "docs/rest.md."

    init(_ routes: [RouteDescription], comments: DocComments) throws {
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
                "schemas": .object(schemas.described(by: comments)),
                "responses": [
                    "Failure": [
                        "description": "The request failed.",
                        "content": ["application/json": ["schema": failure]],
                    ]
                ],
                "securitySchemes": [
                    "token": [
                        "type": "http", "scheme": "bearer",
                        "description":
                            "A user's token or a GlusterD2 JWT. Not needed on rest.sock.",
                    ]
                ],
            ],
            "security": [["token": []], [:]],
        ]
    }

    /// The router's `**` becomes a parameter that may contain slashes.
    static func path(_ route: RouteDescription) -> String {
        guard route.path.hasSuffix("/**") else { return route.path }
        return route.path.dropLast(2) + (route.path.hasSuffix("options/**") ? "{option}" : "{path}")
    }

    /// The contents of docs/openapi.json.
    func text() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(json), as: UTF8.self) + "\n"
    }
}
