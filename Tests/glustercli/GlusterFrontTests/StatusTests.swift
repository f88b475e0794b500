import FeatureAPI
import FeatureCommands
import Seeded
import Testing

@testable import GlusterFront

/// The expected output comes from glusterd 10.3.
@Suite struct StatusTests {
    private static func split(_ line: String) -> [String] {
        line.split(separator: " ").map(String.init)
    }

    @Test func argumentsSelectATargetAndAPart() throws {
        let brick = try StatusRequest(Self.split("gv0 h1:/b det"))
        #expect(brick.brick == "h1:/b" && brick.part == .detail && !brick.isWhole)
        #expect(try StatusRequest(Self.split("gv0 shd mem")).daemon == .shd)
        #expect(try StatusRequest(Self.split("gv0 nfs")).brick == nil)
        #expect(try StatusRequest(Self.split("all tasks")).volume == nil)
        #expect(try StatusRequest(Self.split("all shd")).daemon == .shd)
        #expect(try StatusRequest(Self.split("gv0 MEM")).part == .mem)
    }

    @Test(arguments: [
        "all all", "all shd mem", "gv0 shd detail", "gv0 quotad inode", "gv0 h1:/b tasks",
        "gv0 h1:/b client", "gv0 shd mem fd",
    ])
    func invalidCombinationsAreRefused(line: String) {
        #expect(throws: SyntaxRefusal.self) { try StatusRequest(Self.split(line)) }
    }

    @Test func offlineDaemonsAreListed() throws {
        var status = GlusterStatus(name: "gv0", request: try StatusRequest(["gv0", "shd"]))
        status.processes = [GlusterStatus.Process(host: "localhost", peerID: "id", daemon: .shd)]
        let row = "Self-heal Daemon on localhost               N/A       N/A        N       N/A  "
        #expect(status.text.hasSuffix("\(row)\n \n"))
    }

    @Test func clientListUsesGlusterdsNames() throws {
        var detail = BrickDetail(name: "h1:/b")
        detail.clients = ["gd2-shd", "fuse", "fuse.x"].map {
            BrickClient(address: "", kind: $0, readBytes: 0, writtenBytes: 0, opVersion: 0)
        }
        let brick = GlusterStatus.Process(host: "h1", peerID: "id", pid: 7, detail: detail)
        var status = GlusterStatus(name: "gv0", request: try StatusRequest(["gv0", "client-list"]))
        status.processes = [brick, brick]
        #expect(status.text.contains("\nglustershd "))
        #expect(status.text.contains("\ntotal clients for volume gv0 : 3 \n"))
    }

    @Test func topShowsTheDurationOfABenchmark() {
        var brick = BrickTopInfo(name: "h1:/b", files: [])
        (brick.throughput, brick.microseconds) = (34.133, 1_500)
        #expect(
            brick.glusterText("write-perf")
                == "Brick: h1:/b\nThroughput 34.13 MBps time 0.0015 secs\n")
    }

    @Test func acceptedArgumentsAreConsistent() {
        let keywords = Self.split(
            "all gv0 shd nfs h1:/b detail tasks mem odir file glusterd info peek incremental clear "
                + "open read-perf bs count brick list-cnt 1 -1")
        var random = SplitMix(seed: 1)
        for _ in 0..<2_000 {
            let count = Int.random(in: 0...5, using: &random)
            let line = (0..<count).compactMap { _ in keywords.randomElement(using: &random) }
            if let status = try? StatusRequest(line) {
                #expect(status.brick == nil || status.daemon == nil, "\(line)")
                #expect(
                    status.isWhole || status.part != .tasks, "\(line)")
            }
            if let state = try? GlusterState(line), let form = state.form {
                #expect(form == line.last, "\(line)")
            }
            if let profile = try? GlusterProfile(line) {
                #expect(profile.action == line.first, "\(line)")
            }
            if let top = try? GlusterTop.parse(line) { #expect(top.kind == line.first, "\(line)") }
        }
    }
}
