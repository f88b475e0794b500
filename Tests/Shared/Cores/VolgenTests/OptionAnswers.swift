import FoundationEssentials
import GlusterModel
import Testing

/// The responses of glusterd 10.3 to `volume set` for each option in its map, on volumes of several
/// layouts, and the resulting volfile changes. Captured by Tests/options/capture.
struct OptionAnswers: Sendable, Decodable {
    struct Outcome: Sendable, Decodable {
        /// The reason for the rejection, or nil if the value was accepted.
        var no: String?
        /// The volfile changes, as pairs of a file group index and a change index.
        var files: [[Int]]?
    }

    /// A replacement of volfile lines, starting at line `at`.
    struct Hunk: Sendable, Decodable {
        var at: Int
        var removed: Int
        var lines: [String]

        init(from decoder: any Decoder) throws {
            var values = try decoder.unkeyedContainer()
            at = try values.decode(Int.self)
            removed = try values.decode(Int.self)
            lines = try values.decode([String].self)
        }
    }

    struct Answer: Sendable, Decodable {
        var value: String
        var outcome: Int

        init(from decoder: any Decoder) throws {
            var values = try decoder.unkeyedContainer()
            value = try values.decode(String.self)
            outcome = try values.decode(Int.self)
        }
    }

    /// An option with all its values, or one set of several options, by volume.
    struct Asked: Sendable, Decodable, CustomTestStringConvertible {
        var key: String
        var answers: [String: [Answer]]
        var testDescription: String { key }

        /// Returns the options that were set to get `answer`.
        func changes(_ answer: Answer) -> [String: String] {
            let arguments = key.split(separator: " ").map(String.init)
            guard arguments.count > 1 else { return [key: answer.value] }
            var changes: [String: String] = [:]
            for index in stride(from: 0, to: arguments.count - 1, by: 2) {
                changes[arguments[index]] = arguments[index + 1]
            }
            return changes
        }

        /// Returns the text that replaces the placeholder in changed lines.
        func value(_ answer: Answer) -> String {
            key.split(separator: " ").dropFirst().last.map(String.init) ?? answer.value
        }
    }

    var outcomes: [Outcome]
    var changes: [[Hunk]]
    var files: [[String]]
    var sets: [Asked]

    static let directory =
        #filePath.split(separator: "/").dropLast().reduce("") { $0 + "/" + $1 } + "/Options"

    static func read() throws -> OptionAnswers {
        let data = try #require(FileManager.default.contents(atPath: directory + "/answers.json"))
        return try JSONDecoder().decode(OptionAnswers.self, from: data)
    }

    /// Returns the result of applying a change to the lines in `base`.
    func lines(_ base: [String], _ change: Int, value: String) -> [String] {
        var lines = base
        for hunk in changes[change].reversed() {
            let new = hunk.lines.map { $0.hasSuffix("\u{1}") ? $0.dropLast() + value : $0 }
            lines.replaceSubrange(hunk.at..<hunk.at + hunk.removed, with: new)
        }
        return lines
    }
}
