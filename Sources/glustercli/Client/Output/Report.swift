/// The result of an operation, ready to print in any output format.
package struct Report {
    /// Nil if only the table format has any output.
    private let value: (any Encodable)?
    private let names: [String]
    private let table: String
    private let notes: [String]

    /// `notes` go to standard error after the table.
    package init(_ value: any Encodable, names: [String], table: String, notes: [String] = []) {
        (self.value, self.names, self.table, self.notes) = (value, names, table, notes)
    }

    /// One line about a change.
    package init(outcome: String) { (value, names, table, notes) = (nil, [], outcome + "\n", []) }

    func write(as format: OutputFormat) throws {
        if format == .table {
            try CLIClient.write(table)
            for note in notes { writeError("note: \(note)") }
        } else if let value {
            try render(value, as: format, names: names) { table }
        }
    }
}

extension CommonOptions {
    /// Prints a human-readable line. Machine-readable formats omit it.
    package func printOutcome(_ line: String) throws { try Report(outcome: line).write(as: output) }
}
