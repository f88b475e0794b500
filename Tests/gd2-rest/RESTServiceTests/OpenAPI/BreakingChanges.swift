import GlusterModel

/// The changes in a new OpenAPI document that break a client written for an old document.
struct BreakingChanges {
    let old: JSONValue
    let new: JSONValue

    var all: Set<String> {
        var found: [String] = []
        for (path, methods) in old["paths"].members {
            for (method, before) in methods.members {
                found += operation(before, new["paths"][path][method], "\(method) \(path)")
            }
        }
        return Set(found)
    }

    private func operation(_ before: JSONValue, _ now: JSONValue, _ name: String) -> [String] {
        guard now["operationId"] == before["operationId"] else { return ["\(name) is gone"] }
        var found: [String] = []
        if !before.parameters.isSubset(of: now.parameters) {
            found.append("\(name) lost a parameter")
        }
        let (sent, taken) = (before["requestBody"], now["requestBody"])
        if taken["required"] == true, sent["required"] != true {
            found.append("\(name) needs a body")
        }
        found += schema(sent.schema, taken.schema, name, isRequest: true)
        for (status, answer) in before["responses"].members {
            let other = now["responses"][status]
            if other == .null { found.append("\(name) lost status \(status)") }
            found += schema(
                resolved(answer, old).schema, resolved(other, new).schema, name, isRequest: false)
        }
        return found
    }

    private func schema(_ from: JSONValue, _ to: JSONValue, _ place: String, isRequest: Bool)
        -> [String]
    {
        guard from != .null else { return [] }
        let (before, now) = (resolved(from, old), resolved(to, new))
        guard now != .null else { return ["\(place) is gone"] }
        guard now["type"] == before["type"] else { return ["\(place) has another type"] }
        let name = from["$ref"].text.split(separator: "/").last.map(String.init) ?? place
        // The reader must accept every value of the writer, and require only what it always sends.
        let (writer, reader) = isRequest ? (before, now) : (now, before)
        var found = reader["required"].items.subtracting(writer["required"].items).map {
            "\(name).\($0.text) is \(isRequest ? "required" : "optional") now"
        }
        if reader["enum"] != .null {
            found += writer["enum"].items.subtracting(reader["enum"].items).map {
                "\(name): one side lacks \($0.text)"
            }
        }
        for (key, field) in before["properties"].members {
            found += schema(field, now["properties"][key], "\(name).\(key)", isRequest: isRequest)
        }
        return found
            + ["items", "additionalProperties"].flatMap {
                schema(before[$0], now[$0], name, isRequest: isRequest)
            }
    }

    private func resolved(_ value: JSONValue, _ document: JSONValue) -> JSONValue {
        let steps = value["$ref"].text.split(separator: "/").dropFirst()
        return steps.isEmpty ? value : steps.reduce(document) { $0[String($1)] }
    }
}

extension JSONValue {
    fileprivate var items: Set<JSONValue> { Set(elements) }
    fileprivate var schema: JSONValue { self["content"]["application/json"]["schema"] }

    /// An operation's parameters without their descriptions, which do not affect clients.
    fileprivate var parameters: Set<[String: JSONValue]> {
        Set(self["parameters"].elements.map { $0.members.filter { $0.key != "description" } })
    }
}
