/// Splits text into lines. Use these instead of splitting at the character "\n": in Swift, "\r\n"
/// is a single, different character.
extension StringProtocol where SubSequence == Substring {
    /// All lines, without their line endings, so that line N has index N - 1. LF, CRLF and CR each
    /// end a line, and a leading byte order mark is dropped. A trailing line ending yields an empty
    /// last line.
    public var allLines: [Substring] {
        let whole: Substring = self[startIndex..<endIndex]
        var rest = whole.utf8
        if rest.starts(with: [0xef, 0xbb, 0xbf]) { rest = rest.dropFirst(3) }
        var lines: [Substring] = []
        while let end = rest.firstIndex(where: { $0 == 0x0a || $0 == 0x0d }) {
            lines.append(Substring(rest[..<end]))
            let tail = rest[end...]
            rest = tail.dropFirst(tail.starts(with: [0x0d, 0x0a]) ? 2 : 1)
        }
        lines.append(Substring(rest))
        return lines
    }

    /// ``allLines`` without the empty ones.
    public var nonEmptyLines: [Substring] { allLines.filter { !$0.isEmpty } }

    /// The text without leading and trailing white space.
    public var withoutOuterBlanks: Substring {
        var rest: Substring = drop(while: \.isWhitespace)
        while rest.last?.isWhitespace == true { rest = rest.dropLast() }
        return rest
    }
}
