import CLICommands
import GlusterModel
import RESTAPI
import Seeded
import Testing

@testable import GlusterFront

@Suite struct VolumeSyntaxTests {
    private static func create(_ line: String, bricks: Int) throws -> CreateSyntax {
        let words = line.split(separator: " ").map(String.init)
        return try CreateSyntax(words + (0..<bricks).map { "h:/b\($0)" }, force: false)
    }

    private static func option(_ name: String, _ value: String) -> VolumeOptionInfo {
        VolumeOptionInfo(
            name: name, value: value, modified: false, defaultValue: value, optionLevel: "Basic")
    }

    @Test(arguments: [
        ("rep 3 transport TCP", true), ("replica 2 arbiter 1", true),
        ("arbiter 1 replica 3", false), ("replica 3 arbiter 2", false),
        ("replica 3 transport tcp arbiter 1", true),
    ])
    func createChecksKeywords(_ line: String, _ isAccepted: Bool) {
        #expect(((try? Self.create(line, bricks: 3)) != nil) == isAccepted)
    }

    @Test(arguments: [
        ("replica 2", 2, true), ("replica 3", 3, false), ("disperse", 3, false),
        ("disperse", 4, true), ("disperse", 6, true), ("disperse 6 redundancy 2", 6, false),
    ])
    func createConfirmsQuestionableLayouts(_ line: String, _ bricks: Int, _ prompts: Bool) throws {
        #expect((try Self.create(line, bricks: bricks).prompt != nil) == prompts)
    }

    @Test func acceptedCreateHasWholeSets() {
        var random = SplitMix(seed: 1)
        let words = [
            "rep", "arbiter", "thin-arbiter", "disperse", "red", "1", "2", "3", "h:/x", "",
        ]
        for _ in 0..<2_000 {
            let line = (0..<Int.random(in: 0...4, using: &random)).compactMap { _ in
                words.randomElement(using: &random)
            }
            let bricks = Int.random(in: 0...6, using: &random)
            guard let syntax = try? Self.create(line.joined(separator: " "), bricks: bricks)
            else { continue }
            #expect(syntax.parsed.bricks.count.isMultiple(of: syntax.parsed.layout.bricksCount))
        }
    }

    @Test func setTrimsListsAndKeepsTheLastValue() throws {
        let words = ["auth.allow", "x", "user.a", " b", "auth.allow", "h1, h2 "]
        #expect(try GlusterOptions.pairs(words) == ["auth.allow": "h1,h2", "user.a": " b"])
        #expect(throws: SyntaxRefusal.self) { try GlusterOptions.pairs(["auth.allow", " "]) }
    }

    @Test func getMarksDefaultsAsGlusterdDoes() {
        let ratio = Self.option("cluster.server-quorum-ratio", "51")
        #expect(GlusterOptions.value(ratio, copies: 1) == "51")
        #expect(GlusterOptions.clusterValue(ratio) == "51 (DEFAULT)")
        #expect(GlusterOptions.clusterValue(Self.option("cluster.op-version", "9")) == "9")
        let quorum = Self.option("cluster.quorum-type", "none")
        #expect(GlusterOptions.value(quorum, copies: 2) == "none (DEFAULT)")
        #expect(GlusterOptions.value(quorum, copies: 3) == "auto")
    }

    @Test func getSuggestsSimilarOptions() {
        let refusal = #expect(throws: Refusal.self) {
            try GlusterOptions.select("performance.cache-siz", from: [])
        }
        #expect(refusal?.message == "Did you mean performance.cache-size?")
    }

    @Test(arguments: ["cluster.readdir-failover", "nfs.port"])
    func getAllListsAnOptionWithoutADefaultOnlyIfItIsSet(key: String) throws {
        var option = Self.option(key, "")
        #expect(try GlusterOptions.select("all", from: [option]).isEmpty)
        #expect(try GlusterOptions.select(key, from: [option]).count == 1)
        option.modified = true
        #expect(try GlusterOptions.select("all", from: [option]).count == 1)
    }
}
