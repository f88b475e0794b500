import GlusterModel
import RESTAPI

/// One route as an OpenAPI operation.
struct RouteOperation {
    let route: RouteDescription
    let schemas: Schemas

    var json: JSONValue {
        get throws {
            var operation: [String: JSONValue] = [
                "operationId": .string(route.name), "summary": .string(route.summary),
                "tags": [.string(tag)], "responses": .object(try responses),
            ]
            let parameters = parameters
            if !parameters.isEmpty { operation["parameters"] = .array(parameters) }
            if let request = route.request {
                operation["requestBody"] = [
                    "required": .bool(route.defaultBody == nil),
                    "content": ["application/json": ["schema": try schema(of: request)]],
                ]
            }
            return .object(operation)
        }
    }

    private var isStream: Bool { route.traits.contains(.stream) }

    /// Must match gd2-rest's rule in EntityTags.swift.
    private var hasEntityTag: Bool {
        route.path.contains("{volume}") || route.path == "/v1/cluster/options"
            || route.path.hasPrefix("/v1/networks")
    }

    /// For example, `volumes` for `/v1/volumes/{volume}`.
    private var tag: String {
        let parts = route.path.split(separator: "/")
        return String(parts.first == "v1" ? parts[1] : "server")
    }

    private var parameters: [JSONValue] {
        let path = OpenAPIDocument.path(route).split(separator: "/")
            .filter { $0.hasPrefix("{") }
            .map { part -> JSONValue in
                [
                    "name": .string(String(part.dropFirst().dropLast())), "in": "path",
                    "required": true, "schema": ["type": "string"],
                ]
            }
        let query = route.query.map { parameter -> JSONValue in
            let schema: JSONValue =
                switch parameter.kind {
                case .text: ["type": "string"]
                case .flag: ["type": "boolean"]
                case .number: ["type": "integer", "minimum": 0]
                }
            return [
                "name": .string(parameter.name), "in": "query", "schema": schema,
                "description": .string(parameter.summary),
            ]
        }
        var headers: [String] = []
        let isChange = route.method != .get
        if isChange, !route.traits.contains(.refusesKey) { headers.append(idempotencyHeader) }
        if isChange, hasEntityTag { headers.append("If-Match") }
        if isStream { headers.append("Last-Event-ID") }
        return path + query
            + headers.map { ["name": .string($0), "in": "header", "schema": ["type": "string"]] }
    }

    private var responses: [String: JSONValue] {
        get throws {
            var success: [String: JSONValue] = ["description": "The request succeeded."]
            if let response = route.response {
                let type = isStream ? "text/event-stream" : "application/json"
                let body: JSONValue = isStream ? ["type": "string"] : try schema(of: response)
                success["content"] = [type: ["schema": body]]
            }
            var responses = ["default": ["$ref": "#/components/responses/Failure"] as JSONValue]
            for status in route.status { responses["\(status)"] = .object(success) }
            return responses
        }
    }

    private func schema(of type: Any.Type) throws -> JSONValue {
        guard let decodable = type as? any Decodable.Type else {
            throw Schemas.Failure(description: "\(route.name) uses \(type), which is not Decodable")
        }
        return try schemas.schema(of: decodable)
    }
}
