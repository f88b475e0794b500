import Feature
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import RESTControl
@testable import VolumeData

@Suite struct RootAdmissionTests {
    private let sound = BrickRoot(modeAndOwner: [])
    private let dispersed = SubvolumeLayout.disperse(bricks: 3, redundancy: 1)

    /// Returns the refusal, or an empty string.
    private func review(_ core: HealVolumes, _ roots: [BrickRoot]?) async -> String {
        core.roots.withLock { $0 = roots.map { Dictionary(uniqueKeysWithValues: zip(0..., $0)) } }
        do { return try await RootAdmission().review(.moreSets(core.volume), core).joined() } catch
        {
            return error.message
        }
    }

    @Test func aSecondDispersedSetNeedsEveryDisk() async throws {
        let core = try HealVolumes(dispersed)
        let readOnly = BrickRoot(modeAndOwner: [], isWritable: false)
        #expect(await review(core, [sound, sound, sound]) == "")
        #expect(await review(core, [sound, sound]).contains("existing brick on h3 is unavailable"))
        #expect(await review(core, [sound, readOnly, sound]).contains("on h2 is unavailable"))
    }

    @Test func olderNodesAndUnusedVolumesPass() async throws {
        #expect(try await review(HealVolumes(dispersed), nil) == "")
        #expect(try await review(HealVolumes(dispersed, state: .created), []) == "")
    }

    @Test func aRepairThroughAMountNeedsAWritableVolume() async throws {
        let timeless = BrickRoot(modeAndOwner: [], hasInvalidTime: true)
        let readOnly = try HealVolumes(options: ["features.read-only": "on"])
        for roots in [[sound, sound], [sound, sound, timeless]] {
            #expect(try await review(HealVolumes(state: .stopped), roots).contains("is stopped"))
            #expect(await review(readOnly, roots).contains("features.read-only is on"))
            #expect(try await review(HealVolumes(counts: [0: 0]), roots).contains("too few bricks"))
            #expect(try await review(HealVolumes(counts: [0: 0, 1: 0]), roots) == "")
        }
    }
}
