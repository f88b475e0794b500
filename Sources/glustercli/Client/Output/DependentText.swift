package import RESTAPI

extension CommonOptions {
    /// Prints what uses a volume, node or device.
    package func render(dependents: [DependentInfo]) throws {
        try render(dependents, as: output, names: dependents.map { "\($0.kind)/\($0.name)" }) {
            DependentText.table(dependents)
        }
    }

    /// The method above hides the global function in every extension of this type.
    package func render<Value: Encodable>(
        _ value: Value, as format: OutputFormat, names: [String], table: () -> String
    ) throws {
        try CLIClient.render(value, as: format, names: names, table: table)
    }
}

enum DependentText {
    private static let order = [
        "stop", "delete", "rename", "restore", "new-graph", "replace", "remove",
    ]

    /// Has a column for each kind of change, including those that only a newer server has.
    static func table(_ dependents: [DependentInfo]) -> String {
        guard !dependents.isEmpty else { return "no dependents\n" }
        let present = Set(dependents.flatMap { $0.effects.keys })
        let known: [String] = order.filter { present.contains($0) }
        let changes: [String] = known + present.subtracting(order).sorted()
        let rows: [[String]] = dependents.map { dependent in
            let effects: [String] = changes.map { dependent.effects[$0] ?? "-" }
            return [dependent.kind, dependent.name] + effects
        }
        return Table(headers: ["KIND", "NAME"] + changes.map { $0.uppercased() }, rows: rows).text
    }
}
