import Formats

/// A mistake in a cluster file.
struct Problem: Error, Equatable {
    var line: Int
    /// The keys that lead to the mistake.
    var keys: [String] = []
    var message: String

    /// `cluster.yaml:12: volumes.gv0.size: MESSAGE`, without control characters.
    func text(in path: String) -> String {
        // The URL of a webhook can be a secret.
        let shown: [String] = keys.map { $0.contains("://") ? "URL" : String($0.prefix(80)) }
        let location = shown.joined(separator: ".")
        let detail = keys.isEmpty ? message : "\(location): \(message)"
        var result = "\(path):\(line): "
        for scalar in detail.unicodeScalars {
            let isControl = scalar.properties.generalCategory == .control
            result += isControl ? scalar.escaped(asASCII: true) : String(scalar)
        }
        return result
    }
}

/// Collects the first problems of a file, and counts the rest.
final class Problems {
    private(set) var listed: [Problem] = []
    private(set) var total = 0

    func add(_ problem: @autoclosure () -> Problem) {
        total += 1
        if listed.count < Limits.problems { listed.append(problem()) }
    }
}

/// The place in a file that is being read.
struct Position {
    let problems: Problems
    let keys: [String]
    let line: Int

    func inside(_ entry: YAMLNode.Entry) -> Position {
        Position(problems: problems, keys: keys + [entry.key], line: entry.line)
    }

    func at(_ line: Int) -> Position { Position(problems: problems, keys: keys, line: line) }

    func report(_ message: @autoclosure () -> String) {
        problems.add(Problem(line: line, keys: keys, message: message()))
    }
}

extension String {
    /// The start of the text in quotes, for a message.
    var quoted: String { "\"\(self.prefix(80))\"" }

    /// Suggests the choices that resemble this text, or else lists the first ones.
    func suggestion(among choices: [String]) -> String {
        let typed = lowercased()
        var similar: [String] = choices.filter { $0.isSpelled(like: typed) }
        if similar.isEmpty, typed.count > 2 {
            similar = choices.filter { $0.hasPrefix(typed) || typed.hasPrefix($0) }
        }
        guard similar.isEmpty else {
            let names = similar.prefix(3).map { $0.quoted }.joined(separator: " or ")
            return "did you mean \(names)?"
        }
        let names = choices.prefix(25).joined(separator: ", ")
        return choices.count > 25 ? "expected one of \(names), ..." : "expected one of \(names)"
    }
}
