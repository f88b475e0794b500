import FoundationEssentials

/// The doc comments of the API's types and their stored properties, read from the source files.
///
/// The reader relies on the layout that swift-format enforces: one declaration on each line, and
/// four spaces for each level of nesting. It takes only the first paragraph of a comment, so later
/// paragraphs can hold notes for maintainers.
struct DocComments {
    /// By the name of the type's schema, such as `ClusterInfoNode` for `ClusterInfo.Node`.
    private(set) var types: [String: String] = [:]
    /// By schema name, then by Swift name.
    private var properties: [String: [String: String]] = [:]
    /// The Swift names of the properties that `CodingKeys` renames, by schema name and JSON name.
    private var swiftNames: [String: [String: String]] = [:]

    init(sources: [String]) {
        for source in sources { read(source) }
    }

    /// Reads RESTAPI and the `API` directory of each feature.
    init(package root: URL) throws {
        let sources = root.appending(path: "Sources")
        let files = try FileManager.default.subpathsOfDirectory(atPath: sources.path).filter {
            $0.wholeMatch(of: /(Shared\/Contracts\/RESTAPI|Features\/\w+\/API)\/.*\.swift/) != nil
        }
        self.init(
            sources: try files.map {
                try String(contentsOf: sources.appending(path: $0), encoding: .utf8)
            })
    }

    /// Returns the comment of the property whose JSON name is `key`.
    func property(_ key: String, of type: String) -> String? {
        properties[type]?[swiftNames[type]?[key] ?? key]
    }

    private mutating func read(_ source: String) {
        let typeDeclaration = /(?:\w+ )?(struct|enum|extension) ([\w.]+)/
        let propertyDeclaration = /(?:\w+ )?(?:var|let) `?(\w+)/
        let renamedKey = /case `?(\w+)`? = "([^"]+)"/
        var scope: [String] = []
        var comment: [Substring] = []
        for line in source.split(separator: "\n") {
            let code = line.drop { $0 == " " }
            if code.hasPrefix("///") {
                comment.append(code.dropFirst("/// ".count))
                continue
            }
            let paragraph = comment.prefix { !$0.isEmpty }.joined(separator: " ")
            let text = paragraph.isEmpty ? nil : paragraph
            comment = []
            let depth = (line.count - code.count) / 4
            // Deeper lines are in the body of a function.
            guard depth <= scope.count else { continue }
            scope.removeLast(scope.count - depth)
            if let match = code.prefixMatch(of: typeDeclaration) {
                scope.append(match.2.filter { $0 != "." })
                if match.1 != "extension" { types[scope.joined()] = text }
            } else if let match = code.prefixMatch(of: propertyDeclaration) {
                properties[scope.joined(), default: [:]][String(match.1)] = text
            }
            // A short `CodingKeys` has its case on the same line.
            if scope.last == "CodingKeys", let match = code.firstMatch(of: renamedKey) {
                let type = scope.dropLast().joined()
                swiftNames[type, default: [:]][String(match.2)] = String(match.1)
            }
        }
    }
}
