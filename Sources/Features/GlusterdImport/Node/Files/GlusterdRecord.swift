/// A glusterd state file, with one `key=value` per line. Values are not escaped (GlusterFS
/// libglusterfs/src/store.c, `gf_store_read_and_tokenize`).
struct GlusterdRecord: Hashable, Sendable {
    /// In the file's order.
    let lines: [Line]
    let values: [String: String]

    struct Line: Hashable, Sendable {
        var key: String
        var value: String
    }

    /// Skips lines without a key or a value, which a crash during a write can leave behind.
    init(parsing bytes: [UInt8]) {
        lines = bytes.split(separator: UInt8(ascii: "\n")).compactMap { line in
            let line = line.last == UInt8(ascii: "\r") ? line.dropLast() : line
            guard let sign = line.firstIndex(of: UInt8(ascii: "=")), sign > line.startIndex,
                sign < line.index(before: line.endIndex)
            else { return nil }
            return Line(
                key: String(decoding: line[..<sign], as: UTF8.self),
                value: String(decoding: line[line.index(after: sign)...], as: UTF8.self))
        }
        values = Dictionary(lines.map { ($0.key, $0.value) }) { $1 }
    }

    subscript(key: String) -> String? { values[key] }

    func number(_ key: String) -> Int? { values[key].flatMap { Int($0) } }

    /// The values of `NAME0`, `NAME1` and so on, in the order of their numbers.
    func numbered(_ name: String) -> [String] {
        lines.compactMap { line -> (number: Int, value: String)? in
            guard line.key.hasPrefix(name), let number = Int(line.key.dropFirst(name.utf8.count))
            else { return nil }
            return (number, line.value)
        }.sorted { $0.number < $1.number }.map(\.value)
    }
}
