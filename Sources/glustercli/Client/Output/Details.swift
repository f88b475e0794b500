import GD2Error
import GlusterModel

/// Formats an object as one line for each field, under the names that `--fields` accepts.
enum Details {
    static func text(_ value: JSONValue, path: [String] = []) -> String {
        if !value.members.isEmpty {
            return value.members.keys.sorted().map { text(value[$0], path: path + [$0]) }.joined()
        }
        if value.elements.contains(where: { !$0.members.isEmpty }) {
            return value.elements.map { text($0, path: path) }.joined()
        }
        return "\(path.joined(separator: ".")): \(cell(value, key: path.last ?? ""))\n"
    }

    private static func cell(_ value: JSONValue, key: String) -> String {
        if case .integer(let number) = value, number >= 0 {
            if key == "created" || key == "expires" { return TimeText.utc(number) }
            if key.hasSuffix("size") || key == "added" { return bytes(UInt64(number)) }
        }
        return value.text.isEmpty ? "-" : value.text.onOneLine
    }
}

extension CommonOptions {
    /// Prints the item of a list that has `name`. `noun` is the command, such as `backup target`.
    package func showItem<Item: Encodable>(
        _ noun: String, _ name: String, in items: [Item], by key: (Item) -> String
    ) throws {
        guard let item = items.first(where: { key($0) == name }) else {
            throw GD2Error(
                .notFound, "cannot find \(name.debugDescription); see glustercli \(noun) list")
        }
        let text = Details.text(try JSONValue(encoding: item))
        try CLIClient.render(item, as: output, names: [name]) { text }
    }
}
