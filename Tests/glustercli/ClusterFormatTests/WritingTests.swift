import ClusterFormat
import GD2Error
import Seeded
import Testing

@Suite struct WritingTests {
    @Test func absentKeysAreOmitted() throws {
        let file = try parse("{volumes: {a: {options: {x: off}, size: 2048M}}, nodes: {h1: {}}}")
        let expected = """
            nodes: [h1]
            volumes:
              a:
                size: 2G
                options:
                  x: "off"

            """
        #expect(file.yaml == expected)
    }

    @Test(arguments: [allSections, "{}"])
    func writtenFileIsReadBack(text: String) throws {
        let file = try parse(text)
        let again = try parse(file.yaml)
        #expect(again == file)
    }

    @Test func anyTextAndSizeIsReadBack() throws {
        let pieces: [String] = [
            "a", "off", "010", " ", ": ", "#", "\"", "'", "\\", "\n", "\r", "\t", "<<", "*", "&",
            "-",
            "[", ",", "é", "\u{301}", "\u{85}", "\u{2028}", "\u{feff}",
            String(repeating: "k", count: 1_100),
        ]
        let count: UInt64 = rounds(100, long: 5_000)
        for seed in 0..<count {
            var random = SplitMix(seed: seed)
            var volume = ClusterFile.Volume(name: "a")
            volume.sizeBytes = UInt64.random(in: 1...4_096, using: &random) << (seed % 50)
            for length in 1...4 {
                let text: String = pieces.shuffled(using: &random).prefix(length).joined()
                volume.options[text] = text
                volume.groups.append(text)
            }
            var file = ClusterFile()
            file.volumes = [volume]
            let again = try? parse(file.yaml)
            #expect(again == file, "seed \(seed)")
        }
    }

    @Test func damagedFileIsRejectedOrReadBack() {
        let count: UInt64 = rounds(300, long: 20_000)
        for seed in 0..<count {
            var random = SplitMix(seed: seed)
            let bytes = random.bend(Array(allSections.utf8))
            guard let source = try? ClusterSource(bytes, path: "f") else { continue }
            let again = try? parse(source.file.yaml)
            #expect(again == source.file, "seed \(seed)")
        }
    }
}
