import Formats
import Testing

@Suite struct PluralTests {
    @Test func onlyOneIsSingular() {
        #expect([0, 1, 2].map { $0.counted("brick") } == ["0 bricks", "1 brick", "2 bricks"])
        #expect(1.counted("entry is", "entries are") == "1 entry is")
        #expect(4.counted("entry is", "entries are") == "4 entries are")
    }
}
