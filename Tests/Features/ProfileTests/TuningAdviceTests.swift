import FeatureAPI
import FoundationEssentials
import GD2Error
import RESTAPI
import Testing
import VolumeOptions

@testable import FeatureCommands

@Suite struct TuningAdviceTests {
    private static let groups = OptionGroup.builtIn.map { group in
        OptionGroupInfo(
            name: group.name,
            options: group.options.sorted { $0.key < $1.key }.map {
                OptionGroupInfo.Option(name: $0.key, onValue: $0.value)
            })
    }

    private func options(of group: String) throws -> [String: String] {
        try #require(OptionGroup.builtIn(named: group)).options
    }

    /// A nil profile stands for a brick whose node is down.
    private func advise(
        _ stats: [ProfileStats?], options: [String: String] = [:], arbiter: Int? = nil,
        fragments: Int? = nil
    ) throws -> TuningAdvice {
        let bricks = stats.indices.map {
            BrickInfo(
                id: "\($0)", path: "/b", volumeID: "v", volumeName: "gv0", peerID: "p\($0)",
                host: "h\($0)", type: $0 == arbiter ? .arbiter : .brick)
        }
        var volume = VolumeInfo(
            id: "v", name: "gv0", type: .replicate, state: .started,
            subvols: [Subvol(name: "s", type: .replicate, bricks: bricks)])
        volume.options = options
        volume.disperseDataCount = fragments
        let profiles = stats.indices.map { index -> BrickProfileInfo in
            var profile = BrickProfileInfo(brickName: "p\(index):/b", name: "h\(index):/b")
            profile.cumulative = stats[index]
            if stats[index] == nil { profile.message = "the node is unreachable" }
            return profile
        }
        return try TuningAdvice(profiles, of: volume, groups: Self.groups)
    }

    private func writes(_ count: Int, of size: UInt64) -> ProfileStats {
        RecordedProfiles.stats(seconds: 9, ["WRITE": count], [(size, 0, UInt64(count))])
    }

    @Test func recordedWorkloadsAreRecognized() throws {
        let expected: [([ProfileStats], ProfileWorkload)] = [
            (RecordedProfiles.small, .smallFiles), (RecordedProfiles.smallCached, .smallFiles),
            (RecordedProfiles.creates, .smallFiles), (RecordedProfiles.image, .vmImages),
            (RecordedProfiles.imageSharded, .vmImages), (RecordedProfiles.large, .largeFiles),
            (RecordedProfiles.largeSharded, .largeFiles),
        ]
        for (stats, workload) in expected { #expect(try advise(stats).workload == workload) }
    }

    @Test func smallFilesGetTheMetadataCacheWithItsCaveat() throws {
        let advice = try advise(RecordedProfiles.small)
        #expect(advice.verdict == .applyGroup)
        #expect(advice.requests == 8_585)
        #expect(advice.reasons.first == "29% of the requests are lookups that caching could avoid")
        #expect(advice.text.contains("\n  glustercli volume set gv0 group metadata-cache\n"))
        #expect(advice.undo == "glustercli volume set gv0 profile.metadata-cache off")
        #expect(advice.text.contains("can see stale data for up to 10 min"))
        #expect(!advice.text.contains("are missing"))
    }

    @Test func theSuggestedGroupChangesOnlyCaches() throws {
        #expect(
            try options(of: "metadata-cache").keys.sorted() == [
                "features.cache-invalidation", "features.cache-invalidation-timeout",
                "network.inode-lru-limit", "performance.cache-invalidation",
                "performance.md-cache-timeout", "performance.stat-prefetch",
            ])
    }

    @Test(arguments: [RecordedProfiles.creates, RecordedProfiles.image, RecordedProfiles.large])
    func defaultsAreRightWhereNoGroupHelped(stats: [ProfileStats]) throws {
        let advice = try advise(stats)
        #expect(advice.verdict == .defaults)
        #expect(advice.command == nil)
        #expect(advice.text.contains("the defaults are right"))
    }

    @Test func mixedWorkloadGetsTheCacheOnlyIfItHasLookups() throws {
        let lookups = try advise(RecordedProfiles.small + RecordedProfiles.large)
        #expect(lookups.workload == .mixed)
        #expect(lookups.group == "metadata-cache")
        let transfers = try advise(RecordedProfiles.image + RecordedProfiles.large)
        #expect(transfers.workload == .mixed)
        #expect(transfers.verdict == .defaults)
    }

    @Test func appliedGroupIsNotSuggestedAgain() throws {
        var options = try self.options(of: "metadata-cache")
        let advice = try advise(RecordedProfiles.smallCached, options: options)
        #expect(advice.verdict == .alreadyApplied)
        #expect(advice.appliedGroups == ["metadata-cache"])
        #expect(advice.command == nil)
        options["performance.md-cache-timeout"] = "60"
        #expect(try advise(RecordedProfiles.small, options: options).verdict == .alreadyApplied)
    }

    @Test(arguments: ["db-workload", "virt"])
    func cacheIsNotSuggestedAgainstTheVolumesOptions(group: String) throws {
        let advice = try advise(RecordedProfiles.small, options: options(of: group))
        #expect(advice.verdict == .keepOptions)
        #expect(advice.command == nil)
    }

    @Test func replacedValuesAreNamedAndHaveNoUndo() throws {
        let advice = try advise(
            RecordedProfiles.small, options: ["network.inode-lru-limit": "500000"])
        #expect(advice.text.contains("changes network.inode-lru-limit from 500000 to 200000"))
        #expect(advice.undo == nil)
    }

    @Test func shardedVolumeIsNotSentBackToTheDefaults() throws {
        let text = try advise(RecordedProfiles.imageSharded, options: options(of: "virt")).text
        #expect(text.contains("leave features.shard on"))
        #expect(!text.contains("the defaults are right"))
    }

    @Test func groupIsRecognizedWithNormalizedBooleans() throws {
        let stored = try options(of: "virt").mapValues {
            ["enable": "on", "disable": "off"][$0] ?? $0
        }
        #expect(try advise(RecordedProfiles.image, options: stored).appliedGroups == ["virt"])
    }

    @Test func negativeLookupCacheGetsAWarning() throws {
        let advice = try advise(RecordedProfiles.large, options: options(of: "nl-cache"))
        #expect(advice.text.contains("may not see a file"))
    }

    @Test func tooFewOperationsGiveNoAdvice() throws {
        let advice = try advise(Array(repeating: writes(499, of: 4_096), count: 30))
        #expect(advice.verdict == .tooLittleData)
        #expect(advice.shares == nil)
        #expect(try advise([writes(500, of: 4_096)]).workload == .vmImages)
        #expect(try advise([RecordedProfiles.stats(seconds: 0, [:], [])]).workload == .unknown)
    }

    @Test func partialProfileIsStated() throws {
        let advice = try advise([RecordedProfiles.small[0], nil])
        #expect(advice.workload == .smallFiles)
        #expect(advice.text.contains("missing from 1 brick:\n  - h1:/b: the node is unreachable\n"))
    }

    @Test func noProfileAtAllIsAnError() {
        let error = #expect(throws: GD2Error.self) { try advise([nil, nil]) }
        #expect(error?.code == .unavailable)
    }

    @Test(arguments: ["many", "-1", "9223372036854775807"])
    func invalidCountIsNotZero(hits: String) throws {
        var damaged = writes(900, of: 4_096)
        damaged.calls?["WRITE"]?.hits = hits
        let advice = try advise([writes(900, of: 4_096), damaged])
        #expect(advice.missingBricks.map(\.name) == ["h1:/b"])
    }

    @Test func arbiterWritesAreIgnored() throws {
        let stats = [writes(900, of: 131_072), writes(900, of: 131_072), writes(900, of: 1)]
        #expect(try advise(stats).workload == .mixed)
        #expect(try advise(stats, arbiter: 2).workload == .largeFiles)
    }

    @Test func dispersedFragmentsCountAsWholeRequests() throws {
        #expect(try advise([writes(900, of: 32_768)], fragments: 4).workload == .largeFiles)
        #expect(try advise([writes(900, of: 32_768)], fragments: 3).workload == .largeFiles)
        #expect(try advise([writes(900, of: 32_768)], fragments: 2).workload == .vmImages)
    }

    @Test func transfersFromBeforeProfilingDoNotOutweighLookups() throws {
        var stats = RecordedProfiles.small[0]
        stats.blocks.append(ProfileBlocks(size: 131_072, reads: 0, writes: 1_000_000))
        let advice = try advise([stats])
        #expect(advice.workload == .smallFiles)
        #expect(advice.text.contains("glustercli volume profile gv0 info clear"))
    }

    @Test func fieldsOfTheJSONOutput() throws {
        let data = try JSONEncoder().encode(advise([RecordedProfiles.small[0], nil]))
        let text = String(decoding: data, as: UTF8.self)
        for field in [
            #""workload":"small-files""#, #""verdict":"apply-group""#, #""small-files":100"#,
            #""group":"metadata-cache""#, #""applied-groups":[]"#, #""missing-bricks":[{"#,
        ] {
            #expect(text.contains(field))
        }
    }
}
