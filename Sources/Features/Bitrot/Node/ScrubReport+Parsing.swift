import FeatureAPI
import FeatureModel

extension CorruptedObject {
    /// Parses a scrubber entry: `GFID ==> BRICK: /b1\n path: /dir/file` (bit-rot-scrub.c,
    /// br_get_bad_objects_list).
    init(_ line: String) {
        let (gfid, rest) = Self.split(line, at: " ==> BRICK: ")
        let (brick, path) = Self.split(rest, at: "\n path: ")
        // printf prints "(null)" for a null string.
        self.init(gfid: gfid, brick: brick, path: path == "(null)" ? "" : path)
    }

    private static func split(_ text: String, at separator: String) -> (String, String) {
        guard let range = text.firstRange(of: separator) else { return (text, "") }
        return (String(text[..<range.lowerBound]), String(text[range.upperBound...]))
    }
}

extension ScrubReport {
    /// Parses the response to `GLUSTERD_NODE_BITROT` (bit-rot.c, br_scrubber_status_get).
    init(_ answer: [String: String]) {
        self.init()
        let number = { (key: String) in max(0, answer[key].flatMap { Int($0) } ?? 0) }
        isRunning = number("scrub-running") != 0
        scrubbedFiles = number("scrubbed-files")
        unsignedFiles = number("unsigned-files")
        lastTime = answer["last-scrub-time"] ?? ""
        lastSeconds = number("scrub-duration")
        corruptedCount = number("total-count")
        corrupted = (0..<min(corruptedCount, BitrotLimits.corruptedObjects)).compactMap { index in
            answer["quarantine-\(index)"].map(CorruptedObject.init)
        }
    }
}
