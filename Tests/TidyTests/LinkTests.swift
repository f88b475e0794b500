import FoundationEssentials
import Testing

/// Pages that are mentioned anywhere exist.
@Suite struct LinkTests {
    private static let directories = ["Sources", "Tests", "docs", "packaging", "units"]
    private static let files = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "Makefile"]
    /// Files that mention pages; others are large.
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

    @Test func pathsOnTheArchitecturePageExist() throws {
        let page = try SourceTree.text("docs/architecture.md")
        let paths = page.matches(of: /`((?:Sources|Tests)\/[^`]+)`/).map(\.1)
        #expect(paths.count > 15)
        for path in paths { #expect(exists(path), "\(path)") }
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
