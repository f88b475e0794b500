import Formats
import Testing

@Suite struct ShellWordTests {
    @Test(arguments: [
        ("/dir/file-1.txt", "/dir/file-1.txt"), ("", "''"), ("/a b", "'/a b'"),
        ("/$(reboot)", "'/$(reboot)'"), ("/it's", #"'/it'\''s'"#), ("~", "'~'"),
        // A combining mark makes the quote part of another character.
        ("'\u{301}", "''\\''\u{301}'"),
    ])
    func quotesEverythingThatAShellInterprets(text: String, word: String) {
        #expect(text.shellWord == word)
    }
}
