import Feature
import FeatureAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

@Suite struct BitrotTests {
    private let on = [BitrotOption.enabled: "on", BitrotOption.scrub: BitrotOption.active]

    private func call(_ action: String, _ volumes: BitrotVolumes) async throws -> Data? {
        let route = try #require(
            BitrotRoutes.all.first {
                $0.description.path == "/v1/volumes/{volume}/bitrot/\(action)"
            })
        let call = RouteCall(caller: "test", parameters: ["volume": "gv0"])
        let answer = try await route.answer((), call, volumes)
        return try (answer as? any Encodable).map { try JSONEncoder().encode($0) }
    }

    @Test func parsesTheScrubberResponse() {
        let report = ScrubReport([
            "scrub-running": "0", "scrubbed-files": "12", "unsigned-files": "1",
            "scrub-duration": "3", "last-scrub-time": "2026-12-18 10:00:00", "total-count": "2",
            "quarantine-0": "0000-01 ==> BRICK: /b1\n path: /dir/a b",
            "quarantine-1": "0000-02 ==> BRICK: /b1\n path: (null)",
        ])
        #expect(report.scrubbedFiles == 12)
        #expect(report.lastTime == "2026-12-18 10:00:00")
        #expect(report.corruptedCount == 2)
        #expect(report.corrupted.map(\.gfid) == ["0000-01", "0000-02"])
        #expect(report.corrupted.map(\.brick) == ["/b1", "/b1"])
        #expect(report.corrupted.map(\.path) == ["/dir/a b", ""])
    }

    @Test(arguments: [
        [:], ["total-count": "-1"], ["total-count": "9999999999", "quarantine-0": ""],
    ])
    func toleratesAMalformedResponse(answer: [String: String]) {
        #expect(ScrubReport(answer).corrupted.count <= 1)
    }

    @Test func enablingTurnsOnSignerAndScrubber() async throws {
        let volumes = try BitrotVolumes()
        let peer = volumes.peers[0]
        #expect(try await !BitrotDaemon.signer.isWanted(by: volumes.volume("gv0"), on: peer))
        #expect(try await call("enable", volumes) == nil)
        #expect(volumes.options == on)
        for daemon in [BitrotDaemon.signer, .scrubber] {
            #expect(try await daemon.isWanted(by: volumes.volume("gv0"), on: peer))
        }
        let again = await #expect(throws: GD2Error.self) { try await call("enable", volumes) }
        #expect(again?.message.contains("already enabled") == true)
        #expect(try await call("disable", volumes) == nil)
        #expect(try await !BitrotDaemon.signer.isWanted(by: volumes.volume("gv0"), on: peer))
    }

    @Test func anOlderNodeBlocksEnabling() async throws {
        let volumes = try BitrotVolumes(closedGates: ["bitrot"])
        let error = await #expect(throws: GD2Error.self) { try await call("enable", volumes) }
        #expect(error?.message.contains("upgrade h2") == true)
        #expect(volumes.options.isEmpty)
    }

    @Test(arguments: ["disable", "scrubondemand", "scrubstatus"])
    func needsToBeEnabledFirst(action: String) async throws {
        let error = await #expect(throws: GD2Error.self) {
            try await call(action, BitrotVolumes())
        }
        #expect(error?.code == .conflict)
        #expect(error?.message.contains("glustercli volume bitrot gv0 enable") == true)
    }

    @Test func pausedScrubberIsNotStarted() async throws {
        var options = on
        options[BitrotOption.scrub] = BitrotOption.paused
        let volumes = try BitrotVolumes(options: options)
        let error = await #expect(throws: GD2Error.self) {
            try await call("scrubondemand", volumes)
        }
        #expect(error?.message.contains("scrub resume") == true)
    }

    /// GD2's client expects these field names, and numbers encoded as strings.
    @Test func statusHasTheFieldsOfGD2() async throws {
        var damaged = ScrubReport()
        damaged.isRunning = true
        damaged.corruptedCount = 1
        damaged.corrupted = [CorruptedObject("01 ==> BRICK: /b\n path: /f")]
        let volumes = try BitrotVolumes(
            options: on,
            reports: [
                .success(ScrubReport()), .success(damaged),
                .failure(GD2Error(.unavailable, "it does not answer")),
            ])
        let json = try #require(try await call("scrubstatus", volumes))
        let status = try JSONDecoder().decode(ScrubStatus.self, from: json)
        #expect(status.state == "Active (In Progress)")
        #expect(status.nodes.map(\.name) == ["h1", "h2"])
        #expect(status.nodes.map(\.errorCount) == ["0", "1"])
        #expect(status.missing == [MissingScrubber(name: "h3", message: "it does not answer")])
        let text = String(decoding: json, as: UTF8.self)
        for name in [
            "volume", "state", "throttle", "frequency", "bitd-log-file", "scrub-log-file", "nodes",
            "node", "scrub-running", "num-scrubbed-files", "num-skipped-files",
            "last-scrub-complete-time", "last-scrub-duration", "error-count", "corrupted-objects",
        ] {
            #expect(text.contains("\"\(name)\":"), "\(name) is missing")
        }
    }

    @Test(arguments: ["scrubondemand", "scrubstatus"])
    func scrubbingRequiresAStartedVolume(action: String) async throws {
        let error = await #expect(throws: GD2Error.self) {
            try await call(action, BitrotVolumes(options: on, state: .stopped))
        }
        #expect(error?.message.contains("glustercli volume start gv0") == true)
    }
}
