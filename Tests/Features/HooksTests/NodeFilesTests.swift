import Feature
import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureModel
@testable import FeatureNode

@Suite struct NodeFilesTests {
    private let own = PeerID(high: 0, low: 1)
    private let other = Peer(
        id: PeerID(high: 0, low: 2), name: "h2", addresses: ["10.0.0.2"], clientAddresses: [])

    private func publish(_ peers: [PeerID: Peer], in path: String, isRunning: Bool = false) {
        let files = NodeFiles(
            directories: NodeDirectories(state: "", logs: "", run: "", gluster: path, programs: ""),
            isGlusterdRunning: { isRunning })
        files.write(NodeFiles.contents(of: own, peers: peers, opVersion: 100_000))
        files.makeLinks()
    }

    private func write(_ text: String, _ path: String) throws {
        let url = URL(filePath: path)
        try FileManager.default.createDirectory(
            at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
    }

    private func read(_ path: String) -> String? {
        try? String(contentsOfFile: path, encoding: .utf8)
    }

    @Test func anUpdateAddsAPeerOnlyToLinkedFiles() throws {
        try TemporaryFolder.with { path in
            let files = NodeFiles(
                directories: NodeDirectories(
                    state: "", logs: "", run: "", gluster: path, programs: ""))
            let contents = NodeFiles.contents(of: own, peers: [other.id: other], opVersion: nil)
            #expect(!files.update(contents))
            publish([:], in: path)
            #expect(files.update(contents))
            #expect(read("\(path)/peers/\(other.id)")?.hasPrefix("uuid=\(other.id)") == true)
        }
    }

    @Test func hookDirectoriesAreCreated() throws {
        try TemporaryFolder.with { path in
            publish([:], in: path)
            #expect(FileManager.default.fileExists(atPath: path + "/hooks/1/create/pre"))
            #expect(FileManager.default.fileExists(atPath: path + "/hooks/1/remove-brick/post"))
        }
    }

    @Test func filesFollowTheClusterAndAreNotImported() throws {
        try TemporaryFolder.with { path in
            try write("UUID=old\n", path + "/glusterd.info")
            publish([other.id: other], in: path)
            #expect(read(path + "/glusterd.info") == "UUID=\(own)\noperating-version=100000\n")
            #expect(read(path + "/imported/glusterd.info") == "UUID=old\n")
            let peer = "uuid=\(other.id)\nstate=3\nhostname1=10.0.0.2\n"
            #expect(read("\(path)/peers/\(other.id)") == peer)
            #expect(try LegacyNode(in: GlusterdDirectory(path: path)).id == nil)
            publish([:], in: path)
            #expect(try FileManager.default.contentsOfDirectory(atPath: path + "/peers") == [])
        }
    }

    @Test func linksResolveAtAnotherPath() throws {
        try TemporaryFolder.with { path in
            publish([other.id: other], in: path + "/host")
            try FileManager.default.moveItem(atPath: path + "/host", toPath: path + "/container")
            #expect(read(path + "/container/glusterd.info") != nil)
            #expect(read("\(path)/container/peers/\(other.id)") != nil)
        }
    }

    @Test(arguments: ["peers/a", "vols/gv0/info", "running"])
    func glusterdWithStateKeepsItsFiles(state: String) throws {
        try TemporaryFolder.with { path in
            try write("UUID=old\n", path + "/glusterd.info")
            try write("", "\(path)/\(state)")
            publish([other.id: other], in: path, isRunning: state == "running")
            #expect(read(path + "/glusterd.info") == "UUID=old\n")
            #expect(read("\(path)/peers/\(other.id)") == nil)
        }
    }
}
