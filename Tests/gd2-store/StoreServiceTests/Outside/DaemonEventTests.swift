import Seeded
import Testing

@testable import StoreService

@Suite struct DaemonEventTests {
    private static func event(_ text: String) -> DaemonEvent? { DaemonEvent(Array(text.utf8)) }

    @Test func fileNameCannotSpoofAnotherField() {
        let event = Self.event("17 95 Usage=1.0MB; volume=gv0;path=/a b;c;volume=x;volume.name=x")
        #expect(event?.name == "QUOTA_CROSSED_SOFT_LIMIT")
        #expect(
            event?.data == [
                "Usage": "1.0MB", "volume": "gv0", "path": "/a b;c;volume=x;volume.name=x",
            ])
    }

    @Test(arguments: ["", "17 95", "17 5 name=gv0", "17 97 brick_path=/b", "17 -1 a=b"])
    func otherDatagramsAreIgnored(text: String) { #expect(Self.event(text) == nil) }

    @Test(arguments: [UInt64(1), 2, 3]) func noPathChangesTheVolume(seed: UInt64) {
        var random = SplitMix(seed: seed)
        for _ in 0..<500 {
            let path = (0..<8).compactMap { _ in
                [";", "=", " ", "volume", ".", "\u{301}"].randomElement(using: &random)
            }
            #expect(Self.event("1 95 volume=gv0;path=" + path.joined())?.data["volume"] == "gv0")
        }
    }

    @Test func floodOfOneKindDoesNotHideAnother() throws {
        var filter = DaemonEventFilter()
        let flood = (0..<100).compactMap { Self.event("1 98 client=\($0 / 2)") }
        let passed = flood.filter { filter.admits($0, now: .zero) }
        #expect(passed.map { $0.data["client"] } == (0..<10).map { "\($0)" })
        let other = filter.admits(try #require(Self.event("1 96 gfid=a")), now: .zero)
        let later = filter.admits(flood[0], now: Limits.daemonEventWindow)
        #expect(other && later)
    }
}
