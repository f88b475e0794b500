import FeatureCommands
import GD2Error
import RESTAPI
import Testing

@testable import GlusterFront

@Suite struct WatchVerbTests {
    @Test func healReportNamesBricksAsVolumeInfoDoes() {
        let report = "Brick 10.0.0.1:/a\n/f\u{1B} \nStatus: Connected\n\nBrick 10.0.0.2:/b\n"
        let text = GlusterHealInfo.renaming(report, to: ["h1:/a", "h2:/b"], isXML: false)
        #expect(text == "Brick h1:/a\n/f\\u{1B} \nStatus: Connected\n\nBrick h2:/b\n\n")
        let xml = "      <brick>\n        <name>10.0.0.1:/a</name>"
        #expect(
            GlusterHealInfo.renaming(xml, to: ["h1:/a"], isXML: true)
                == "      <brick>\n        <name>h1:/a</name>\n")
    }

    @Test func anOfflineBrickHasNoHealCount() {
        let bricks = [
            BrickHealInfo(hostID: "1", name: "h1:/a", status: "Connected", entries: 2),
            BrickHealInfo(hostID: "2", name: "h2:/b", status: "the brick is offline", entries: 0),
        ]
        let offline = "Status: Brick is not connected\nNo gathered input for this brick\n"
        let expected = "\nBrick h1:/a\nNumber of entries: 2\n\nBrick h2:/b\n\(offline)"
        #expect(GlusterHeal.counts(bricks) == expected)
    }

    @Test func bitrotRejectsTheStateThatItAlreadyHas() throws {
        func conflict(_ action: String, _ value: String?, scrub: String?) throws -> String? {
            let options = scrub.map { ["features.bitrot": "on", "features.scrub": $0] } ?? [:]
            return GlusterBitrot.conflict(
                try BitrotAction(action, value), on: "v", options: options)
        }
        #expect(try conflict("enable", nil, scrub: nil) == nil)
        #expect(try conflict("scrub-throttle", "lazy", scrub: nil) == nil)
        #expect(try conflict("enable", nil, scrub: "Active") == "Bitrot is already enabled")
        #expect(try conflict("scrub", "pause", scrub: nil) == "Bitrot is not enabled on volume v")
        #expect(try conflict("scrub", "pause", scrub: "Active") == nil)
        #expect(
            try conflict("scrub", "pause", scrub: "pause") == "Scrub is already paused for volume v"
        )
        #expect(
            try conflict("scrub", "resume", scrub: "Active")
                == "Scrub is already resumed for volume v")
    }

    @Test func quotaFailuresHaveGlusterdsPhrasesAndStatuses() throws {
        let missing = GD2Error(.notFound, "no such directory")
        let limit = GlusterQuota.failure(
            missing, of: try QuotaAction("limit-usage", ["/x", "1GB"]))
        #expect((limit as? Refusal)?.message.hasPrefix("Failed to get trusted.gfid") == true)
        let list = GlusterQuota.failure(missing, of: try QuotaAction("list", []))
        #expect((list as? Refusal)?.status == 2)
    }
}
