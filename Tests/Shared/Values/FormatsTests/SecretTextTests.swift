import Formats
import Seeded
import Testing

@Suite struct SecretTextTests {
    private func encodings(of text: String) -> [[UInt8]] {
        let marked = "\u{feff}" + text
        var (little, big) = ([UInt8](), [UInt8]())
        for unit in marked.utf16 {
            let (high, low) = (UInt8(unit >> 8), UInt8(unit & 0xff))
            little += [low, high]
            big += [high, low]
        }
        return [Array(text.utf8), Array(marked.utf8), little, big]
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func theFirstLineIsTheSameInEveryEncoding(seed: UInt64) {
        var random = SplitMix(seed: seed)
        // In UTF-16, the last three contain the byte of a line feed.
        let alphabet = ["a", " ", "ä", "\u{10a}", "\u{a05}", "\u{1f60a}"]
        for ending in ["", "\n", "\r\n", "\r\r\n", "\r\nnext\r\n"] {
            let password: String = random.bytes(20).map { alphabet[Int($0) % 6] }.joined()
            for bytes in encodings(of: password + ending) {
                var line: [UInt8] = []
                for byte in bytes where !SecretText.endsLine(line) { line.append(byte) }
                #expect(SecretText(line)?.line == password)
            }
        }
    }

    @Test func aTokenIsTheSameInEveryEncoding() {
        for bytes in encodings(of: " gd2_abc\r\n") {
            #expect(SecretText.token(in: bytes) == "gd2_abc")
        }
    }

    /// Windows-1252, UTF-16 without a mark, half a code unit and half a surrogate pair.
    @Test(
        arguments: [[0x70, 0xe4], [0x70, 0], [0xff, 0xfe, 0x70], [0xff, 0xfe, 0, 0xd8]] as [[UInt8]]
    )
    func otherEncodingsAreRefused(bytes: [UInt8]) {
        #expect(SecretText(bytes)?.text == nil)
    }
}
