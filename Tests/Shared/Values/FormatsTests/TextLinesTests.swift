import Formats
import Testing

@Suite struct TextLinesTests {
    @Test(arguments: [
        ("", [""]), ("a", ["a"]), ("a\n", ["a", ""]), ("a\r\nb\nc\rd", ["a", "b", "c", "d"]),
        ("a\r\n\r\nü", ["a", "", "ü"]), ("\u{feff}a\r\n", ["a", ""]),
        ("a\u{2028}b\u{c}", ["a\u{2028}b\u{c}"]),
    ])
    func everyLineEndCountsOnce(text: String, lines: [String]) {
        let all = text.allLines.map { String($0) }
        let nonEmpty = text.nonEmptyLines.map { String($0) }
        let expected = lines.filter { !$0.isEmpty }
        #expect(all == lines)
        #expect(nonEmpty == expected)
    }

    @Test func onlyOuterBlanksAreRemoved() {
        #expect(" \ta b\u{a0} ".withoutOuterBlanks == "a b")
        #expect("  ".withoutOuterBlanks.isEmpty)
    }
}
