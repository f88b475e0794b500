import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct PIDLinksTests {
    private let one = VolumeID(high: 0, low: 1)
    private let two = VolumeID(high: 0, low: 2)

    private func links(_ volume: String, in run: String) -> Set<PIDLinks.Link> {
        [PIDLinks.Link(path: "vols/\(volume)/h1-b.pid", target: "\(run)/gd2-\(volume).pid")]
    }

    private func target(_ volume: String, in run: String) -> String? {
        try? FileManager.default.destinationOfSymbolicLink(atPath: "\(run)/vols/\(volume)/h1-b.pid")
    }

    @Test func linkIsRemovedWithItsProcess() throws {
        try TemporaryFolder.with { run in
            let table = PIDLinks(directory: run)
            table.update([one: links("a", in: run), two: links("b", in: run)], isAll: true)
            table.update([one: []], isAll: false)
            #expect(target("a", in: run) == nil)
            #expect(target("b", in: run) == "\(run)/gd2-b.pid")
            table.update([:], isAll: true)
            #expect(target("b", in: run) == nil)
        }
    }

    @Test func restartRemovesOnlyStaleLinks() throws {
        try TemporaryFolder.with { run in
            PIDLinks(directory: run).update(
                [one: links("a", in: run), two: links("b", in: run)], isAll: true)
            try Data("1\n".utf8).write(to: URL(filePath: "\(run)/vols/a/other.pid"))
            PIDLinks(directory: run).update([two: links("b", in: run)], isAll: true)
            #expect(target("a", in: run) == nil)
            #expect(target("b", in: run) != nil)
            #expect(FileManager.default.fileExists(atPath: "\(run)/vols/a/other.pid"))
        }
    }
}
