import Testing

/// In Swift, "\r\n" is one character that differs from "\n", so a split at "\n" misreads CRLF.
@Suite struct LineSplittingTests {
    private static func splitsLines(_ code: String) -> Bool {
        let call = /(separator|separatedBy|Index\(of): "(\\r)?\\n/
        let compact = code.replacing(/\(\s+/, with: "(").replacing("joined(separator", with: "")
        return compact.contains(call)
            || compact.contains(/(split|prefix|drop)[^\n]*(isNewline|\$0 [!=]= "\\n")/)
    }

    @Test func sourcesSplitTextWithTextLines() throws {
        for file in try SourceTree.files(below: "Sources") {
            let lines = file.lines.map { String($0) }
            for (index, line) in lines.enumerated()
            where line.contains("\\n") || line.contains("isNewline") {
                let before = index > 0 && lines[index - 1].hasSuffix("(") ? lines[index - 1] : ""
                #expect(
                    !Self.splitsLines(before + line),
                    "\(file):\(index + 1): use allLines or nonEmptyLines from TextLines")
            }
        }
    }

    @Test(arguments: [
        (#"text.split(separator: "\n")"#, true), (#"text.split(  separator: "\n\n")"#, true),
        (#"text.split(whereSeparator: \.isNewline)"#, true),
        (#"text.prefix { $0 != "\n" }"#, true), (#"lines.joined(  separator: "\n")"#, false),
        (#"bytes.split(separator: UInt8(ascii: "\n"))"#, false),
    ])
    func ruleRecognizesSplits(code: String, isSplit: Bool) {
        #expect(Self.splitsLines(code) == isSplit)
    }
}
