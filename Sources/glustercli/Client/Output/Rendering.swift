import FoundationEssentials
import GlusterModel

package enum OutputFormat: Hashable, Sendable {
    case table, json, yaml, name
    /// Selected fields, printed in one of the other formats.
    indirect case fields([String], OutputFormat)
}

/// Text in aligned columns.
package struct Table {
    package var headers: [String]
    package var rows: [[String]]

    package init(headers: [String], rows: [[String]]) {
        self.headers = headers
        self.rows = rows
    }

    /// If `isWide`, inserts extra columns before the last column, which may hold long text.
    package func widened(if isWide: Bool, _ more: [String], _ cells: [[String]]) -> Table {
        guard isWide else { return self }
        func joined(_ row: [String], _ more: [String]) -> [String] {
            Array(row.dropLast()) + more.map(\.onOneLine) + row.suffix(1)
        }
        return Table(headers: joined(headers, more), rows: zip(rows, cells).map(joined))
    }

    package var text: String {
        let all = [headers] + rows
        let widths = headers.indices.map { column in
            all.map { column < $0.count ? $0[column].count : 0 }.max() ?? 0
        }
        return all.map { row in
            let cells = row.enumerated().map { column, cell in
                column == row.count - 1
                    ? cell : cell + String(repeating: " ", count: widths[column] - cell.count)
            }
            return cells.joined(separator: "  ") + "\n"
        }.joined()
    }
}

/// Writes `value` in one of the output formats.
package func render<Value: Encodable>(
    _ value: Value, as format: OutputFormat, names: [String], table: () -> String
) throws {
    switch format {
    case .table: try write(table())
    case .name: try write(names.map { $0 + "\n" }.joined())
    case .yaml: try write(YAML.text(JSONValue(encoding: value)))
    case .fields(let names, let format):
        let selection = try FieldSelection(names, of: JSONValue(encoding: value))
        if let warning = selection.warning { writeError(warning) }
        try render(
            selection.value, as: format, names: selection.rows.map { $0.joined(separator: "\t") }
        ) {
            Table(headers: names.map { $0.uppercased() }, rows: selection.rows).text
        }
    case .json:
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try write(String(decoding: encoder.encode(value), as: UTF8.self) + "\n")
    }
}

/// Writes one item of a stream: JSON on one line, YAML as a document, tables without headers.
package func renderItem(
    _ value: some Encodable, as format: OutputFormat, name: String, line: String
)
    throws
{
    switch format {
    case .table: try write(line)
    case .name: try write(name + "\n")
    case .yaml: try write("---\n" + YAML.text(JSONValue(encoding: value)))
    case .json:
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        try write(String(decoding: encoder.encode(value), as: UTF8.self) + "\n")
    case .fields(let names, let format):
        let selection = try FieldSelection(names, of: JSONValue(encoding: value))
        let cells = selection.rows.joined().joined(separator: "\t")
        try renderItem(selection.value, as: format, name: cells, line: cells + "\n")
    }
}

extension JSONValue {
    init(encoding value: some Encodable) throws {
        self = try JSONDecoder().decode(JSONValue.self, from: JSONEncoder().encode(value))
    }
}

/// Formats a size for display: `1.5 GiB`.
package func bytes(_ count: UInt64) -> String { ByteSize.text(count) }

/// A size as `gluster` writes it (common-utils.c, gf_uint64_2human_readable).
package func glusterSize(_ bytes: Int64) -> String {
    for (index, unit) in ["PB", "TB", "GB", "MB", "KB"].enumerated() {
        let shift = 50 - 10 * index
        guard bytes >= 1 << shift else { continue }
        let tenths = (Double(bytes) / Double(Int64(1) << shift) * 10).rounded()
        return "\(Int(tenths) / 10).\(Int(tenths) % 10)\(unit)"
    }
    return "\(bytes)Bytes"
}

extension String {
    /// Escapes control characters, so that a file name with a line break doesn't look like two
    /// names.
    package var onOneLine: String {
        unicodeScalars.map { scalar in
            scalar.value < 32 || scalar.value == 127
                ? scalar.escaped(asASCII: true) : String(scalar)
        }.joined()
    }
}
