import Feature
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

@Suite struct SplitBrainTests {
    private static let volume = VolumeID(high: 0, low: 1)

    @Test(arguments: [
        (
            SplitBrainSpec(volume: volume, choice: .biggerFile, file: "/a b"),
            ["gv0", "bigger-file", "/a b"]
        ),
        (
            SplitBrainSpec(volume: volume, choice: .sourceBrick, brick: 1),
            ["gv0", "source-brick", "10.0.0.2:/b1"]
        ),
        (
            SplitBrainSpec(volume: volume, choice: .sourceBrick, file: "/f", brick: 0),
            ["gv0", "source-brick", "10.0.0.1:/b0", "/f"]
        ),
    ])
    func passesTheExpectedArgumentsToGlfsheal(spec: SplitBrainSpec, arguments: [String])
        async throws
    {
        let node = try HealVolumes(run: ClientRun(status: 0, output: "Healed"))
        let info = try await SplitBrainHandler.run(spec, on: node.volume, node)
        #expect(info.isHealed)
        #expect(node.programs.withLock(\.self) == [["glfsheal"] + arguments])
    }

    @Test func reportsGlfshealFailures() async throws {
        let spec = SplitBrainSpec(volume: Self.volume, choice: .latestMtime, file: "/f")
        let failed = try HealVolumes(run: ClientRun(status: 1, output: "one\ntwo\n"))
        await #expect(throws: GD2Error(.conflict, "one; two")) {
            try await SplitBrainHandler.run(spec, on: failed.volume, failed)
        }
        let slow = try HealVolumes()
        #expect(try await SplitBrainHandler.run(spec, on: slow.volume, slow).isHealed == false)
    }

    @Test func joinsGlfshealSentencesWithoutTheirPeriods() async throws {
        let spec = SplitBrainSpec(volume: Self.volume, choice: .latestMtime, file: "/f")
        let output = "Healing /f.txt failed.\nNo difference in mtime.\n"
        let node = try HealVolumes(run: ClientRun(status: 1, output: output))
        let expected: String =
            "Healing /f.txt failed; No difference in mtime; to choose which copy to keep, run "
            + "glustercli volume heal gv0 split-brain source-brick HOST:BRICK FILE"
        await #expect(throws: GD2Error(.conflict, expected)) {
            try await SplitBrainHandler.run(spec, on: node.volume, node)
        }
    }

    @Test func theLatestReplicaIsChosenOnlyIfItIsCertain() {
        let old = FileReplica(gfid: [1], mtime: [5, 900], accused: [1, 2])
        let new = FileReplica(gfid: [1], mtime: [6, 100], accused: [0])
        #expect(LatestReplica.choose(among: [0, 1], [0: old, 1: new]) == 1)
        #expect(LatestReplica.choose(among: [0, 1, 2], [0: old, 1: new, 2: new]) == 1)
        #expect(LatestReplica.choose(among: [0, 1, 2], [0: old, 1: new]) == nil)
        var others = [FileReplica](repeating: old, count: 4)
        others[0].mtime = new.mtime
        others[1].mtime = []
        others[2].gfid = [2]
        others[3].hasPendingMetadata = true
        for other in others {
            #expect(LatestReplica.choose(among: [0, 1], [0: other, 1: new]) == nil)
        }
    }

    @Test func acceptsFileNamesAsHealInfoPrintsThem() throws {
        let id = "gfid:00000000-0000-4000-8000-00000000000a"
        #expect(try SplitBrain.file("/a") == "/a")
        #expect(try SplitBrain.file("<\(id)>") == id && SplitBrain.file(id) == id)
        #expect(throws: GD2Error.self) { try SplitBrain.file("a") }
        #expect(throws: GD2Error.self) { try SplitBrain.file("gfid:1") }
    }
}
