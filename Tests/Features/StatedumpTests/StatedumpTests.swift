import Feature
import FeatureAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import StoreSchema
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

@Suite struct StatedumpTests {
    /// A fake node whose processes write the requested options to their statedump files.
    private struct Node: QuietNode {
        var directory: String
        let peer = PeerID(high: 0, low: 1)
        func processes(of volume: Volume) async -> [NodeProcess] {
            [
                NodeProcess(role: .daemon("shd"), pid: 8, age: .zero, waits: [:]),
                NodeProcess(
                    role: .brick(volume.topology.bricks[0].path), pid: 7, age: .zero, waits: [:]),
            ]
        }
        func dump(_ process: NodeProcess, of volume: Volume) async {
            let specs = "\(directory)/glusterdump.\(process.pid).options"
            let text = (try? Data(contentsOf: URL(filePath: specs))) ?? Data("all".utf8)
            try? text.write(to: URL(filePath: "\(directory)/x.\(process.pid).dump.17"))
        }
    }

    @Test(arguments: [("/", true), ("/dev/null", false), ("/dev/null/dumps", false)])
    func onlyADirectoryIsAStatedumpPath(path: String, isValid: Bool) async throws {
        #expect(try await StatedumpHandlers.isDirectory(path) == isValid)
    }

    private static func volume() throws -> Volume {
        let brick = Brick(
            id: BrickID(high: 0, low: 1), peer: PeerID(high: 0, low: 1),
            path: try BrickPath(validating: "/b"), index: 0)
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: 1, digest: "")
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: [brick]), options: [:])
    }

    @Test func reportsTheNewDumpFileOfEachProcess() async throws {
        try await TemporaryFolder.with { directory in
            let old = "\(directory)/x.7.dump.16"
            #expect(FileManager.default.createFile(atPath: old, contents: nil))
            let volume = try Self.volume()
            let spec = StatedumpSpec(volume: volume.id, options: ["mem", "fd"])
            let dumps = await StatedumpHandlers.dump(
                spec, volume, Node(directory: directory), in: directory)
            #expect(dumps.map(\.process) == ["/b", "shd"])
            #expect(dumps.map(\.path) == ["\(directory)/x.7.dump.17", "\(directory)/x.8.dump.17"])
            let text = try Data(contentsOf: URL(filePath: "\(directory)/x.7.dump.17"))
            #expect(String(decoding: text, as: UTF8.self) == "mem=yes\nfd=yes\n")
            let left = try FileManager.default.contentsOfDirectory(atPath: directory)
            #expect(left.allSatisfy { !$0.hasSuffix(".options") })
        }
    }

    private struct Core: QuietCore {
        var known: Volume
        func volume(_ name: String) async throws(GD2Error) -> Volume { known }
        func volumes() async throws(GD2Error) -> [Volume] { [known] }
        func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
        func peerName(_ peer: PeerID) -> String { "h1" }
        func place(of brick: Brick) -> String { "h1:\(brick.path)" }
        func storedRecords(
            _ feature: String, of volume: Volume
        ) async throws(GD2Error) -> [String: [UInt8]] { [:] }
        func storeRecords(
            _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
        ) async throws(GD2Error) {}
        func send<Kind, Argument, Answer>(
            _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument,
            to peers: Set<PeerID>
        ) async -> [PeerID: Result<Answer, GD2Error>] { [:] }
    }

    @Test func invalidRequestsAreRefused() async throws {
        #expect(VolStatedumpReq.Client("10.0.0.7") == nil)
        var (quotad, client) = (VolStatedumpReq(), VolStatedumpReq())
        quotad.quotad = true
        client.client = .init("10.0.0.7:0")
        let cases = [
            (VolumeState.stopped, VolStatedumpReq(bricks: true), "is not started"),
            (.started, quotad, "is not enabled"), (.started, client, "invalid process ID"),
        ]
        for (state, request, cause) in cases {
            var volume = try Self.volume()
            volume.head.state = state
            let error = await #expect(throws: GD2Error.self) {
                try await StatedumpRoute.spec(
                    request, RouteCall(caller: "test", parameters: [:]), Core(known: volume))
            }
            #expect(error?.message.contains(cause) == true, "\(cause)")
        }
    }

    @Test func aMissingStatedumpPathIsReported() async throws {
        try await TemporaryFolder.with { directory in
            var volume = try Self.volume()
            volume.options["server.statedump-path"] = "\(directory)/missing"
            let spec = StatedumpSpec(volume: volume.id, options: [])
            let dumps = await StatedumpHandlers.dump(
                spec, volume, Node(directory: directory), in: directory)
            #expect(dumps.map(\.path) == [nil, "\(directory)/x.8.dump.17"])
            #expect(dumps.first?.message?.contains("is not a directory") == true)
        }
    }
}
