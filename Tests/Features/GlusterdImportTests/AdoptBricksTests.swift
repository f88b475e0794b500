import Feature
import GD2Error
import GlusterModel
import Processes
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct AdoptBricksTests {
    @Test func rejectsADirectoryWithoutAVolumeID() throws {
        try TemporaryFolder.with { path in
            let error = #expect(throws: GD2Error.self) {
                try AdoptBricks.check(
                    BrickPath(validating: path), of: VolumeID(high: 0, low: 1), on: "h1")
            }
            #expect(
                error?.message
                    == "brick h1:\(path) has no volume ID; check that its disk is mounted")
        }
    }

    /// A second process on one brick would damage files.
    @Test func detectsAnUnknownBrickProcess() throws {
        let path = try BrickPath(validating: "/b")
        let known = GlusterdBrick(path: path, pid: 7, socket: "/s")
        let processes = [(7, "/b"), (8, "/other"), (9, "/b")].map { pid, brick in
            ProcessTable.Entry(pid: pid, arguments: ["glusterfsd", "--brick-name", brick])
        }
        #expect(AdoptBricks.other(than: [known], on: [path], processes) == 9)
        #expect(AdoptBricks.other(than: [known], on: [path], Array(processes.prefix(2))) == nil)
    }
}
