import Feature
import GlusterModel
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct FixTests {
    private func finding(for brick: HealthFacts.Brick) throws -> FindingInfo {
        var facts = DiagnosisTests.well
        facts.volumes[0].bricks[1] = brick
        let info = DoctorInfo(Diagnosis(of: facts), node: "h1")
        return try #require(info.findings.first)
    }

    @Test func onlyTheCommandQuotesAPath() throws {
        var brick = HealthFacts.Brick(node: "h2", path: "/my disk", state: .offline(""))
        brick.disk = .missingDirectory
        let found = try finding(for: brick)
        let arguments = ["volume": "gv0", "brick": "h2:/my disk", "create-brick-dir": "true"]
        #expect(found.fix == FixInfo(action: "reset-brick", arguments: arguments))
        #expect(found.command.hasSuffix("gv0 'h2:/my disk' commit --create-brick-dir"))
    }

    @Test func aCommandThatOnlyShowsDetailsHasNoFix() throws {
        var brick = HealthFacts.Brick(node: "h2", path: "/b", state: .offline(""))
        brick.disk = .missingDirectory
        brick.isOnDevice = true
        let found = try finding(for: brick)
        #expect(found.fix == nil)
    }

    @Test func anotherCommandClearsTheFixOfAFeature() throws {
        let volume = try VolumeName(validating: "gv0")
        var found = FeatureFinding(
            code: "BRICK_FULL", isError: false, volume: volume, why: "", next: "",
            remedy: .grow("gv0", by: "5G"))
        let grow = FixInfo(action: "grow", arguments: ["volume": "gv0", "size": "5G"])
        #expect(FindingInfo(found).fix == grow)
        found.command = "glustercli volume status gv0"
        #expect(FindingInfo(found).fix == nil)
    }
}
