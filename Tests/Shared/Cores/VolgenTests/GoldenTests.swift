import Feature
import Formats
import GlusterModel
import Testing
import Volgen

/// Volgen produces every volfile exactly as the real glusterd did.
@Suite struct GoldenTests {
    @Test(arguments: try GoldenCase.all())
    func everyVolfileMatchesGlusterd(golden: GoldenCase) throws {
        for file in try golden.files() {
            let ours = try golden.volfile(file, of: golden.volume)
            try golden.compare(#require(ours, "\(file) is of no role"), file)
        }
    }

    /// glusterd writes the remaining volfiles on demand, if at all.
    @Test(arguments: try GoldenCase.all())
    func clientsBricksAndSelfHealDaemonsHaveVolfiles(golden: GoldenCase) throws {
        let name = golden.volume.name
        var needed: Set = ["\(name).tcp-fuse.vol", "trusted-\(name).tcp-fuse.vol"]
        needed.formUnion(golden.volume.topology.bricks.map(golden.brickFile))
        // A volume that was never started has no self-heal volfile, and a snapshot is not healed.
        let peer = try #require(golden.hosts.keys.first)
        let healer = try Daemons.named("shd")
        if healer.isWanted(by: golden.volume, on: peer), golden.name != "created",
            golden.context.snapshot == nil
        {
            needed.insert("\(name)-shd.vol")
        }
        #expect(needed.subtracting(try golden.files()) == [])
    }

    @Test(arguments: [
        ("quota", "quotad.vol"), ("bitrot", "bitd-server.vol"), ("bitrot", "scrub-server.vol"),
        ("multiservices", "quotad.vol"), ("multiservices", "bitd-server.vol"),
        ("multiservices", "scrub-server.vol"),
    ])
    func aNodeDaemonVolfileIncludesAllItsVolumes(directory: String, file: String) throws {
        let cases = try GoldenCase.all()
            .filter { $0.name == directory || $0.name.hasPrefix(directory + "-") }
            .sorted { $0.volume.name < $1.volume.name }
        let graphs = cases.map { Volgen().graph(of: $0.volume, context: $0.context) }
        let node = try #require(cases.first?.node)
        let ours = try #require(try Daemons.volfile(file, graphs, on: node))
        let text = try #require(GoldenCase.text("\(directory)/\(file)"))
        compareVolfiles(ours, try Volfile(parsing: text), "\(directory)/\(file)")
    }

    /// Numbers the xlators as GlusterFS 11 does (graph.c, `gluster_graph_set_params`).
    @Test func quotadOfGlusterFS11HasRoomInItsInodesForEveryVolume() throws {
        let graphs = try ["quota", "debugxl"].map { name in
            let golden = try GoldenCase(name)
            return Volgen().graph(of: golden.volume, context: golden.context, release: .v11)
        }
        let volfile = try GraphBuilder.quotad(graphs)
        let children = Dictionary(
            uniqueKeysWithValues: volfile.xlators.map { ($0.name, $0.subvolumes) })
        var subgraphs: [String: Range<Int>] = [:]
        func number(_ name: String, from first: Int) -> Int {
            let end = children[name, default: []].reduce(first + 1) { number($1, from: $0) }
            subgraphs[name] = first..<end
            return end
        }
        let top = try #require(volfile.top)
        _ = number(top.name, from: 1)
        let room = try #require(subgraphs[top.subvolumes[0]])
        for xlator in volfile.xlators where xlator.type.hasPrefix("cluster/") {
            #expect(room.contains(try #require(subgraphs[xlator.name]).lowerBound))
        }
        #expect(graphs.allSatisfy { top.subvolumes.contains($0.name) })
    }

    @Test func enabledDebugXlatorsAreInsertedAtEachNamedPosition() throws {
        let golden = try GoldenCase("debugxl")
        var volume = golden.volume
        volume.options["debug.error-gen"] = "locks"
        volume.options["debug.delay-gen"] = "off"
        let brick = try Volgen().volfile(
            of: volume, for: .brick(index: 0), audience: Audience(isTrusted: true),
            context: golden.context)
        let names = brick.xlators.map(\.name)
        let locks = try #require(names.firstIndex(of: "debugxl-locks"))
        #expect(
            names[locks...].prefix(3) == [
                "debugxl-locks", "debugxl-trace", "debugxl-error-gen",
            ])
        #expect(!names.contains("debugxl-delay-gen"))
        #expect(brick.xlators[2].name == "debugxl-changelog", "posix is no longer named")
    }
}

extension GoldenCase {
    func compare(_ ours: Volfile, _ file: String) throws {
        let text = try #require(self.text(file), "no golden \(name)/\(file)")
        compareVolfiles(ours, try Volfile(parsing: text), "\(name)/\(file)")
    }
}

private func compareVolfiles(_ ours: Volfile, _ theirs: Volfile, _ file: String) {
    #expect(ours.xlators.map(\.name) == theirs.xlators.map(\.name), "\(file)")
    for (our, their) in zip(ours.xlators, theirs.xlators) where our != their {
        let extra = our.options.filter { !their.options.contains($0) }
        let missing = their.options.filter { !our.options.contains($0) }
        Issue.record(
            """
            \(file) \(their.name): extra \(extra.map { "\($0.key)=\($0.value)" }), \
            missing \(missing.map { "\($0.key)=\($0.value)" }), \
            type \(our.type == their.type), subvolumes \(our.subvolumes == their.subvolumes), \
            \(our.options.map(\.key) == their.options.map(\.key) ? "" : "order differs")
            """)
    }
}
