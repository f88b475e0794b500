import GD2Error
import GlusterModel
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct OptionDependenciesTests {
    private static func dependencies(
        _ options: [String: String], state: VolumeState = .started, required: [String: String] = [:]
    ) throws -> OptionDependencies {
        let head = VolumeHead(
            id: VolumeID(high: 1, low: 1), name: try VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: 1, digest: "")
        let topology = Topology(layout: .distribute, bricks: [])
        return OptionDependencies(
            volume: Volume(head: head, topology: topology, options: options), required: required)
    }

    @Test(arguments: [[:], ["features.shard": "off"], ["features.shard": "disable"]])
    func shardingStaysOnOnceTheVolumeHasRun(after: [String: String]) throws {
        let sharded = try Self.dependencies(["features.shard": "enable"], state: .stopped)
        #expect(sharded.survivesReset("features.shard"))
        #expect(throws: GD2Error.self) { try sharded.check(after, isForced: false) }
        try sharded.check(after, isForced: true)
        try Self.dependencies(["features.shard": "on"], state: .created).check(
            after, isForced: false)
    }

    @Test func forceDoesNotTurnOffWhatAFeatureNeeds() throws {
        let key = "changelog.changelog"
        let needed = try Self.dependencies([key: "on"], required: [key: "a session needs it"])
        #expect(needed.survivesReset(key))
        #expect(throws: GD2Error.self) { try needed.check([key: "off"], isForced: true) }
        try Self.dependencies([key: "on"]).check([:], isForced: false)
    }

    @Test(arguments: ["on", "off"]) func dfKeepsShowingQuotaLimits(quota: String) throws {
        let dependencies = try Self.dependencies(["features.quota": quota])
        #expect(dependencies.survivesReset("features.quota-deem-statfs") == (quota == "on"))
        let value = dependencies.valueAfterReset(of: "features.quota-deem-statfs")
        #expect(value == (quota == "on" ? "on" : nil))
    }

    @Test(arguments: [("false", true), ("off", true), ("true", false)])
    func simpleQuotaSurvivesAReset(passThrough: String, survives: Bool) throws {
        let keys = ["feature.simple-quota-pass-through", "feature.simple-quota.use-backend"]
        let dependencies = try Self.dependencies([keys[0]: passThrough, keys[1]: "true"])
        #expect(keys.map(dependencies.survivesReset) == [survives, survives])
        try dependencies.check([keys[0]: "true"], isForced: false)
    }

    @Test(arguments: [5, 11, 10_000, 30_500]) func aMistypedOpVersionIsRefused(wanted: Int) throws {
        let info = OpVersionInfo(set: nil, holders: [.init(name: "h1", opVersion: 110_000)])
        #expect(throws: GD2Error.self) { try OpVersions.check(wanted, info) }
        for known in [4, 30_501, 110_000] { try OpVersions.check(known, info) }
    }

    @Test func ioUringStaysOnWhileBricksRun() throws {
        let key = "storage.linux-io_uring"
        let running = try Self.dependencies([key: "on"])
        #expect(running.survivesReset(key))
        #expect(throws: GD2Error.self) { try running.check([key: "off"], isForced: true) }
        try running.check([key: "on", "user.note": "x"], isForced: false)
        try Self.dependencies([key: "on"], state: .stopped).check([:], isForced: false)
    }
}
