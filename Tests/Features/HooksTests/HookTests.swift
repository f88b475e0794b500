import Feature
import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct HookTests {
    private func volume(_ state: VolumeState) throws -> Volume {
        let brick = try Brick(
            id: BrickID(high: 0, low: 1), peer: PeerID(high: 0, low: 1),
            path: BrickPath(validating: "/disk/b"), index: 0, isArbiter: false)
        let head = try VolumeHead(
            id: VolumeID(high: 0, low: 1), name: VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: 1, digest: "")
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: [brick], thinArbiter: nil),
            options: [:])
    }

    private func operations(_ old: Volume?, _ new: Volume?) -> [String] {
        HookCall.between(old, new, workdir: "/w") { true }.map(\.operation)
    }

    @Test func coalescedChangesRunAllTheirScripts() throws {
        #expect(try operations(nil, volume(.started)) == ["create", "start"])
        #expect(try operations(volume(.started), nil) == ["stop", "delete"])
    }

    @Test func importRunsNoScripts() throws {
        var imported = try volume(.started)
        imported.head.credentials = TrustedCredentials(username: "u", password: "p")
        #expect(operations(nil, imported) == [])
    }

    @Test(arguments: ["info", "marker.tstamp"]) func filesFromOtherProgramsAreKept(name: String)
        throws
    {
        try TemporaryFolder.with { path in
            let directory = path + "/vols/gv0"
            try FileManager.default.createDirectory(
                atPath: directory, withIntermediateDirectories: true)
            try Data("theirs".utf8).write(to: URL(filePath: "\(directory)/\(name)"))
            let files = VolumeFiles(
                directories: NodeDirectories(
                    state: "", logs: "", run: "", gluster: path, programs: ""),
                peers: [:], makesLinks: true)
            try files.write(volume(.started))
            let info = try String(contentsOfFile: directory + "/info", encoding: .utf8)
            #expect(info.contains("status=1") == (name != "info"))
            files.replaceAll(with: [])
            #expect(try String(contentsOfFile: "\(directory)/\(name)", encoding: .utf8) == "theirs")
            try files.remove(volume(.stopped))
            #expect(FileManager.default.fileExists(atPath: directory) == (name == "info"))
        }
    }
}
