package import GD2Error

/// A valid cluster file, and the lines that its values came from.
package struct ClusterSource: Sendable {
    package static let bytesMax: Int = Limits.fileBytes

    package let file: ClusterFile
    package let path: String
    private let root: YAMLNode

    /// Throws `invalid`, with one line for each problem.
    package init(_ bytes: [UInt8], path: String) throws(GD2Error) {
        let root: YAMLNode
        do throws(Problem) {
            root = try YAMLReader.document(bytes)
        } catch {
            throw GD2Error(.invalid, error.text(in: path))
        }
        let problems = Problems()
        let parsed = FileKeys.file.read(
            root, Position(problems: problems, keys: [], line: root.line))
        // After a bad value, these checks would only report its consequences.
        if let parsed, problems.total == 0 {
            FileChecks(file: parsed, root: root, problems: problems).run()
        }
        guard let parsed, problems.total == 0 else {
            let sorted: [Problem] = problems.listed.sorted { $0.line < $1.line }
            var lines: [String] = sorted.map { $0.text(in: path) }
            let omitted = problems.total - lines.count
            if omitted > 0 { lines.append("and \(omitted) more") }
            throw GD2Error(.invalid, lines.joined(separator: "\n"))
        }
        self.file = parsed
        self.path = path
        self.root = root
    }

    /// Prefixes `message` with the file, the line and the keys, such as `["volumes", "gv0"]`.
    package func problem(_ message: String, at keys: [String]) -> String {
        Problem(line: root.nearestLine(to: keys), keys: keys, message: message).text(in: path)
    }

    /// Resolves the value of a `*-file` key against the directory of the cluster file.
    package func resolve(_ name: String) -> String {
        guard !name.hasPrefix("/"), let slash = path.lastIndex(of: "/") else { return name }
        return "\(path[...slash])\(name)"
    }
}

extension ClusterFile {
    /// The text of the file, without the keys that are absent or have their default value.
    package var yaml: String { FileKeys.file.write(self).lines.joined(separator: "\n") + "\n" }
}
