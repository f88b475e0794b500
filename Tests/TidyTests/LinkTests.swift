import FoundationEssentials
import Testing

/// Pages that are mentioned anywhere exist.
@Suite struct LinkTests {
    private static let directories = ["Sources", "Tests", "docs", "packaging", "units"]
    private static let files = [
        "README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", "Makefile",
    ]
    /// The file types that mention pages. Other types are skipped because they are large.
    private static let kinds = [".swift", ".md", ".sh", ".service"]

    @Test func mentionedPagesExist() throws {
        var count = 0
        for (path, line) in try lines(with: "docs/") {
            for match in line.matches(of: /docs\/[a-z0-9\/-]+\.md/) {
                count += 1
                #expect(exists(match.0), "\(path) names \(match.0)")
            }
        }
        #expect(count > 50)
    }

    @Test func linksBetweenPagesResolve() throws {
        for (path, line) in try lines(with: "](") where path.hasSuffix(".md") {
            let directory = path.split(separator: "/").dropLast().map { $0 + "/" }.joined()
            for match in line.matches(of: /\]\(([^):#]+)/) {
                #expect(exists(directory + match.1), "\(path) links to \(match.1)")
            }
        }
    }

    @Test func linksToSectionsResolve() throws {
        for (path, line) in try lines(with: "#") where path.hasSuffix(".md") {
            let directory = path.split(separator: "/").dropLast().map { $0 + "/" }.joined()
            for match in line.matches(of: /\]\(([^):#]*)#([^)]+)\)/) {
                let page = try SourceTree.text(match.1.isEmpty ? path : directory + match.1)
                let anchors = page.split(separator: "\n").filter { $0.hasPrefix("#") }.map {
                    $0.drop { $0 == "#" || $0 == " " }.lowercased().replacing(" ", with: "-")
                        .filter { $0.isLetter || $0.isNumber || "-_".contains($0) }
                }
                #expect(anchors.contains(String(match.2)), "\(path) links to \(match.0)")
            }
        }
    }

    /// Paths with a placeholder or a wildcard are not checked.
    @Test func pathsInBackticksExist() throws {
        var count = 0
        for (page, line) in try lines(with: "`") where page.hasSuffix(".md") {
            let path = /`((?:Sources|Tests|docs|packaging|units|\.ci)\/[\w\/.+-]*)[` ]/
            for match in line.matches(of: path) {
                count += 1
                #expect(exists(match.1), "\(page) names \(match.1)")
            }
        }
        #expect(count > 50)
    }

    private func exists(_ path: some StringProtocol) -> Bool {
        FileManager.default.fileExists(atPath: SourceTree.root + "/" + path)
    }

    private func lines(with word: String) throws -> [(path: String, line: Substring)] {
        let below = try Self.directories.flatMap { directory in
            try FileManager.default.subpathsOfDirectory(atPath: SourceTree.root + "/" + directory)
                .map { directory + "/" + $0 }
                .filter { path in Self.kinds.contains { path.hasSuffix($0) } }
        }
        return try (Self.files + below).flatMap { path in
            let text = try SourceTree.text(path)
            guard text.contains(word) else { return [(path: String, line: Substring)]() }
            return text.split(separator: "\n").filter { $0.contains(word) }.map { (path, $0) }
        }
    }
}
