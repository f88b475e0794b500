import GlusterModel
import HTTPTypes
import RESTAPI

/// One route as an operation of OpenAPI.
struct RouteOperation {
    let route: ListedRoute
    let schemas: Schemas

    var json: JSONValue {
        get throws {
            var operation: [String: JSONValue] = [
                "operationId": .string(route.name), "tags": [.string(tag)],
                "responses": .object(try responses),
            ]
            let parameters = parameters
            if !parameters.isEmpty { operation["parameters"] = .array(parameters) }
            if let request = route.request {
                operation["requestBody"] = [
                    "required": .bool(route.needsBody),
                    "content": ["application/json": ["schema": try schemas.schema(of: request)]],
                ]
            }
            return .object(operation)
        }
    }

    /// `volumes` of `/v1/volumes/{volume}`.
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
            return ["name": .string(parameter.name), "in": "query", "schema": schema]
        }
        var headers: [String] = []
        if route.method != .get, route.repeats != .never { headers.append(idempotencyHeader) }
        if route.method != .get, EntityTags.Resource(route) != nil { headers.append("If-Match") }
        if route.isStream { headers.append("Last-Event-ID") }
        return path + query
            + headers.map { ["name": .string($0), "in": "header", "schema": ["type": "string"]] }
    }

    private var responses: [String: JSONValue] {
        get throws {
            var success: [String: JSONValue] = ["description": "Done."]
            if let response = route.response as? any Decodable.Type {
                let type = route.isStream ? "text/event-stream" : "application/json"
                let schema: JSONValue =
                    route.isStream ? ["type": "string"] : try schemas.schema(of: response)
                success["content"] = [type: ["schema": schema]]
            } else if route.response != nil {
                throw Schemas.Failure(
                    description: "\(route.name) answers a type that is not Decodable")
            }
            var responses = ["default": ["$ref": "#/components/responses/Failure"] as JSONValue]
            for status in route.success { responses["\(status)"] = .object(success) }
            return responses
        }
    }
}
