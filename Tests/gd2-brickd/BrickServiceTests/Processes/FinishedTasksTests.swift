import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct FinishedTasksTests {
    private let volume = VolumeID(high: 0, low: 1)
    private let other = VolumeID(high: 0, low: 2)

    private func task(_ id: String) -> VolumeTask {
        VolumeTask(
            id: id, command: "start", startedMs: 1,
            for: Topology(layout: .distribute, bricks: []))
    }

    @Test func finishedTasksSurviveARestart() throws {
        try TemporaryFolder.with { directory in
            let path = directory + "/tasks.json"
            var tasks = FinishedTasks(path: path)
            try tasks.add(
                ["files": "3"], to: task("a"), "rebalance", of: volume, among: [volume, other])
            let again = FinishedTasks(path: path)
            #expect(again.answer(to: task("a"), "rebalance", of: volume) == ["files": "3"])
            #expect(again.answer(to: task("b"), "rebalance", of: volume) == nil)
            #expect(again.answer(to: task("a"), "rebalance", of: other) == nil)
            #expect(again.answer(to: task("a"), "other", of: volume) == nil)
        }
    }

    @Test func deletedVolumesAreForgotten() throws {
        var tasks = FinishedTasks()
        try tasks.add([:], to: task("a"), "rebalance", of: volume, among: [volume, other])
        try tasks.add([:], to: task("b"), "rebalance", of: other, among: [other])
        #expect(tasks.answer(to: task("a"), "rebalance", of: volume) == nil)
        #expect(tasks.answer(to: task("b"), "rebalance", of: other) == [:])
    }

    @Test func aCorruptFileIsTreatedAsEmpty() throws {
        try TemporaryFolder.with { directory in
            let path = directory + "/tasks.json"
            try DurableFile.replace(path, with: Array("{".utf8))
            let tasks = FinishedTasks(path: path)
            #expect(tasks.answer(to: task("a"), "rebalance", of: volume) == nil)
        }
    }
}
