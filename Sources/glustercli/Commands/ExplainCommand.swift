import ArgumentParser
import CLIClient
import GD2Error
import GlusterModel
import RESTAPI

struct ExplainCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain", abstract: "Explain an option, or list the fields of an object.",
        discussion: """
            Example:
              glustercli explain volume.options.performance.cache-size
              glustercli explain volume.subvols.bricks
            The fields listed are the ones that -o json prints and --fields accepts.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(
        help:
            """
            What to explain: volume, brick, peer, cluster, network, job, event or user, or a field \
            of one, such as volume.subvols.
            """,
        completion: .live { _, client in
            try await schemas.keys
                + client.names(in: API.optionCatalogue()).map { "volume.options.\($0)" }
        }) var field: String

    /// The OpenAPI schema name for each kind of object.
    private static let schemas = [
        "volume": "VolumeInfo", "brick": "BrickStatus", "peer": "PeerInfo",
        "cluster": "ClusterInfo", "network": "NetworkInfo", "job": "JobInfo", "event": "EventInfo",
        "user": "UserInfo",
    ]

    func run() async throws {
        try await running {
            let steps = field.lowercased().split(separator: ".").map(String.init)
            guard let schema = steps.first.flatMap({ Self.schemas[$0] }) else {
                throw Self.unknown(field, among: Self.schemas.keys)
            }
            if steps.dropFirst().first == "options" {
                try await explainOptions(steps.dropFirst(2).joined(separator: "."))
            } else {
                try await explainFields(of: schema, steps.dropFirst())
            }
        }
    }

    /// Explains the option with this exact name, or else all options whose names contain it.
    private func explainOptions(_ name: String) async throws {
        let all = try await common.client.get(API.optionCatalogue())
        let found =
            all.first { $0.name == name }.map { [$0] }
            ?? all.filter { name.isEmpty || $0.name.contains(name) }
        guard !found.isEmpty else {
            throw GD2Error(
                .notFound,
                "unknown option \(name); list options with glustercli explain volume.options -o "
                    + "name"
            )
        }
        try render(found, as: common.output, names: found.map(\.name)) {
            found.map(\.described).joined(separator: "\n")
        }
    }

    private func explainFields(of root: String, _ steps: ArraySlice<String>) async throws {
        let all = try await common.client.get("/v1/openapi.json", as: JSONValue.self)["components"][
            "schemas"]
        func inner(_ schema: JSONValue) -> JSONValue {
            if let items = schema.members["items"] { return inner(items) }
            return schema["$ref"].text.split(separator: "/").last.map { all[String($0)] } ?? schema
        }
        func kind(_ schema: JSONValue) -> String {
            let base =
                inner(schema).members["enum"].map { "one of \($0.text)" }
                ?? inner(schema)["type"].text
            return schema["type"] == "array" ? "list of \(base)s" : base
        }
        // Older versions of gd2-rest have no descriptions.
        func summary(_ schema: JSONValue) -> String { schema.members["description"]?.text ?? "" }
        let schema = try steps.reduce(all[root]) { schema, step in
            let fields = inner(schema)["properties"].members
            guard let next = fields[step] else { throw Self.unknown(step, among: fields.keys) }
            return next
        }
        let fields = inner(schema)["properties"].members.sorted { $0.key < $1.key }
        let required = inner(schema)["required"].elements.map(\.text)
        try render(inner(schema), as: common.output, names: fields.map(\.key)) {
            let table = Table(
                headers: ["FIELD", "PRESENT", "TYPE", "DESCRIPTION"],
                rows: fields.map {
                    [$0, required.contains($0) ? "always" : "optional", kind($1), summary($1)]
                })
            let lines = ["\(field): \(kind(schema))", summary(schema)].filter { !$0.isEmpty }
            return lines.joined(separator: "\n") + "\n" + (fields.isEmpty ? "" : table.text)
        }
    }

    private static func unknown(_ name: String, among known: some Collection<String>) -> GD2Error {
        let valid = known.isEmpty ? "none" : known.sorted().joined(separator: ", ")
        return GD2Error(.notFound, "unknown field \(name); valid fields: \(valid)")
    }
}
