import GlusterModel
import Placement
import Seeded
import Testing

@Suite struct PlacementTests {
    /// Returns a subvolume of `bricks` bricks, by default each on a separate node.
    private static func subvolume(
        _ type: String, _ bricks: Int, hosts: Int = 1_000, from first: Int = 0,
        _ change: (inout VolumeSpec.Subvolume) -> Void = { _ in }
    ) throws -> VolumeSpec.Subvolume {
        let bricks = try (first..<first + bricks).map { index in
            VolumeSpec.RequestedBrick(
                peer: PeerID(high: 1, low: UInt64(index % hosts)),
                path: try BrickPath(validating: "/bricks/b\(index)"))
        }
        var spec = VolumeSpec.Subvolume(type: type, bricks: bricks)
        change(&spec)
        return spec
    }

    private static func place(
        _ subvolumes: [VolumeSpec.Subvolume], force: Bool = false
    ) throws(PlacementError) -> Topology {
        try place(VolumeSpec(subvolumes: subvolumes, force: force))
    }

    private static func place(_ spec: VolumeSpec) throws(PlacementError) -> Topology {
        var generator = SplitMix(seed: 7)
        return try Placement.topology(for: spec, using: &generator)
    }

    struct Form: CustomStringConvertible {
        var type: String
        var bricks: Int
        var copies, arbiters, disperse, data, redundancy: Int?

        var description: String {
            "\(type) \(bricks) \([copies, arbiters, disperse, data, redundancy].map { $0 ?? -9 })"
        }

        func spec(from first: Int = 0) throws -> VolumeSpec.Subvolume {
            try PlacementTests.subvolume(type, bricks, from: first) { spec in
                spec.copies = copies
                spec.arbiters = arbiters
                spec.disperse = disperse
                spec.disperseData = data
                spec.redundancy = redundancy
            }
        }
    }

    @Test(arguments: [
        (Form(type: "distribute", bricks: 1), SubvolumeLayout.distribute, 1),
        (Form(type: "", bricks: 3), .distribute, 3),
        (Form(type: "Replicate", bricks: 2), .replicate(copies: 2, arbiter: false), 1),
        (Form(type: "replicate", bricks: 3, copies: 3), .replicate(copies: 3, arbiter: false), 1),
        (Form(type: "replicate", bricks: 6, copies: 2), .replicate(copies: 2, arbiter: false), 3),
        (
            Form(type: "replicate", bricks: 3, copies: 2, arbiters: 1),
            .replicate(copies: 2, arbiter: true), 1
        ),
        (Form(type: "replicate", bricks: 3, arbiters: 1), .replicate(copies: 2, arbiter: true), 1),
        (
            Form(type: "replicate", bricks: 6, copies: 2, arbiters: 1),
            .replicate(copies: 2, arbiter: true), 2
        ),
        (Form(type: "disperse", bricks: 3), .disperse(bricks: 3, redundancy: 1), 1),
        (Form(type: "disperse", bricks: 4), .disperse(bricks: 4, redundancy: 1), 1),
        (Form(type: "disperse", bricks: 6), .disperse(bricks: 6, redundancy: 2), 1),
        (Form(type: "disperse", bricks: 11), .disperse(bricks: 11, redundancy: 3), 1),
        (Form(type: "disperse", bricks: 31), .disperse(bricks: 31, redundancy: 15), 1),
        (Form(type: "disperse", bricks: 19), .disperse(bricks: 19, redundancy: 3), 1),
        (Form(type: "replicate", bricks: 16), .replicate(copies: 16, arbiter: false), 1),
        (Form(type: "disperse", bricks: 6, disperse: 3), .disperse(bricks: 3, redundancy: 1), 2),
        (Form(type: "disperse", bricks: 6, data: 4), .disperse(bricks: 6, redundancy: 2), 1),
        (
            Form(type: "disperse", bricks: 12, data: 4, redundancy: 2),
            .disperse(bricks: 6, redundancy: 2), 2
        ),
        (
            Form(type: "disperse", bricks: 5, disperse: 5, data: 0, redundancy: 2),
            .disperse(bricks: 5, redundancy: 2), 1
        ),
    ])
    func placesValidLayouts(form: Form, layout: SubvolumeLayout, subvolumes: Int) throws {
        let topology = try Self.place([form.spec()])
        #expect(topology.layout == layout)
        #expect(topology.subvolumes.count == subvolumes)
        #expect(topology.bricks.map(\.index) == Array(0..<form.bricks))
        #expect(Set(topology.bricks.map(\.id)).count == form.bricks)
        for subvolume in topology.subvolumes {
            #expect(subvolume.count == layout.bricksCount)
            let arbiters = subvolume.map(\.isArbiter)
            #expect(arbiters.dropLast().allSatisfy { !$0 })
            #expect(arbiters.last == (layout == .replicate(copies: 2, arbiter: true)))
        }
    }

    @Test(arguments: [
        (Form(type: "distribute", bricks: 0), PlacementError.noBricks, "HOST:/PATH"),
        (
            Form(type: "mirror", bricks: 2), .unknownType("mirror"),
            "distribute, replicate or disperse"
        ),
        (Form(type: "replicate", bricks: 1), .badReplica(1), "expected 2 to 16"),
        (Form(type: "replicate", bricks: 2, copies: 1), .badReplica(1), "expected 2 to 16"),
        (Form(type: "replicate", bricks: 2, copies: 0), .badReplica(0), "expected 2 to 16"),
        (Form(type: "replicate", bricks: 2, arbiters: 1), .badReplica(1), "expected 2 to 16"),
        (
            Form(type: "replicate", bricks: 4, copies: 3, arbiters: 1), .badArbiter(1, copies: 3),
            "replica 3 arbiter 1"
        ),
        (
            Form(type: "replicate", bricks: 4, copies: 2, arbiters: 2), .badArbiter(2, copies: 2),
            "replica 3 arbiter 1"
        ),
        (
            Form(type: "replicate", bricks: 4, copies: 3), .bricksCount(given: 4, multipleOf: 3),
            "specify 3 or 6"
        ),
        (
            Form(type: "disperse", bricks: 2), .badDisperse(bricks: 2, redundancy: 1),
            "3 to 31 bricks"
        ),
        (
            Form(type: "disperse", bricks: 4, redundancy: 2),
            .badDisperse(bricks: 4, redundancy: 2), "redundancy must be 1 for a set of 4 bricks"
        ),
        (
            Form(type: "disperse", bricks: 6, disperse: 6, data: 3, redundancy: 2),
            .badDisperse(bricks: 6, redundancy: 2),
            "must equal the data count plus the redundancy count"
        ),
        (
            Form(type: "disperse", bricks: 4, data: 4), .badDisperse(bricks: 4, redundancy: 0),
            "redundancy must be 1"
        ),
        // GlusterFS clients cannot mount these layouts.
        (Form(type: "replicate", bricks: 17), .badReplica(17), "expected 2 to 16"),
        (
            Form(type: "disperse", bricks: 18, redundancy: 1),
            .badDisperse(bricks: 18, redundancy: 1), "must be 2 to 8"
        ),
        (
            Form(type: "disperse", bricks: 32), .badDisperse(bricks: 32, redundancy: 1),
            "3 to 31 bricks"
        ),
        (
            Form(type: "disperse", bricks: 5, disperse: 3), .bricksCount(given: 5, multipleOf: 3),
            "specify 3 or 6"
        ),
    ])
    func whatIsImpossibleIsRefusedWithWhatWouldBe(
        form: Form, error: PlacementError, hint: String
    ) {
        #expect(throws: error) { try Self.place([form.spec()]) }
        #expect(error.description.contains(hint))
    }

    @Test(arguments: [Int.max, Int.min, -1, 4_097])
    func anImpossibleNumberIsRefusedAndNeverTraps(number: Int) throws {
        let paths: [WritableKeyPath<VolumeSpec.Subvolume, Int?>] = [
            \.copies, \.arbiters, \.disperse, \.disperseData, \.redundancy,
        ]
        for type in ["distribute", "replicate", "disperse", "x"] {
            for path in paths {
                let spec = try Self.subvolume(type, 3) { $0[keyPath: path] = number }
                #expect(throws: PlacementError.badNumber(number)) { try Self.place([spec]) }
            }
        }
    }

    @Test func randomCountsNeverTrapAndAreValidWhenAccepted() throws {
        var generator = SplitMix(seed: 20_260)
        let pool = [nil, 0, 1, 2, 3, 4, 6, 4_096, .max, .min]
        for _ in 0..<5_000 {
            func number() -> Int? { pool.randomElement(using: &generator) ?? nil }
            let type = ["distribute", "replicate", "disperse"].randomElement(using: &generator)
            let form = Form(
                type: type ?? "", bricks: Int.random(in: 0...12, using: &generator),
                copies: number(), arbiters: number(), disperse: number(), data: number(),
                redundancy: number())
            guard let topology = try? Self.place([form.spec()], force: true) else { continue }
            #expect(topology.bricks.count == form.bricks, "\(form)")
            #expect(form.bricks.isMultiple(of: topology.layout.bricksCount), "\(form)")
            if case .disperse(let bricks, let redundancy) = topology.layout {
                #expect(redundancy >= 1 && redundancy * 2 < bricks, "\(form)")
            }
        }
    }

    @Test func acceptsGD2FormatWithOneEntryPerSubvolume() throws {
        let form = Form(type: "replicate", bricks: 3, copies: 2, arbiters: 1)
        let topology = try Self.place([form.spec(), form.spec(from: 3)])
        #expect(topology.layout == .replicate(copies: 2, arbiter: true))
        #expect(topology.bricks.map(\.isArbiter) == [false, false, true, false, false, true])
        let other = Form(type: "replicate", bricks: 3, copies: 3)
        #expect(throws: PlacementError.mixed) {
            try Self.place([form.spec(), other.spec(from: 3)])
        }
    }

    @Test func aThinArbiterNeedsTwoCopiesAndAHostOfItsOwn() throws {
        let pair = try Form(type: "replicate", bricks: 2, copies: 2).spec()
        let path = try BrickPath(validating: "/ta")
        let elsewhere = VolumeSpec.ThinArbiter.elsewhere(host: "far", path: path)
        var spec = VolumeSpec(subvolumes: [pair], force: false)
        spec.thinArbiter = elsewhere
        #expect(try Self.place(spec).thinArbiter == .elsewhere(host: "far", path: path))
        spec.thinArbiter = .peer(.init(peer: pair.bricks[1].peer, path: path))
        #expect(throws: PlacementError.thinArbiterWithBricks) { try Self.place(spec) }
        spec.force = true
        #expect(try Self.place(spec).allBricks.map(\.index) == [0, 1, 2])
        let other = try Form(type: "replicate", bricks: 2, copies: 2).spec(from: 2)
        spec.subvolumes = [pair, other]
        #expect(try Self.place(spec).allBricks.map(\.index) == [0, 1, 3, 4, 5])
        spec.thinArbiter = elsewhere
        #expect(try Self.place(spec).bricks.map(\.index) == [0, 1, 3, 4], "as with glusterd")
        spec.thinArbiter = .peer(pair.bricks[0])
        #expect(throws: PlacementError.self) { try Self.place(spec) }
        for other in [
            Form(type: "replicate", bricks: 3, copies: 3), Form(type: "distribute", bricks: 2),
            Form(type: "replicate", bricks: 3, copies: 2, arbiters: 1),
        ] {
            spec = VolumeSpec(subvolumes: [try other.spec()], force: true)
            spec.thinArbiter = elsewhere
            #expect(throws: PlacementError.badThinArbiter) { try Self.place(spec) }
        }
    }

    @Test func oneHostTwiceInASetNeedsForceAndSaysSo() throws {
        let spec = try Self.subvolume("replicate", 4, hosts: 3) { $0.copies = 4 }
        let host = PeerID(high: 1, low: 0)
        #expect(throws: PlacementError.sameHost(host, subvolume: 0)) { try Self.place([spec]) }
        #expect(
            PlacementError.sameHost(host, subvolume: 0).description.contains(
                "override with \"force\""))
        #expect(try Self.place([spec], force: true).bricks.count == 4)
        let spread = try Self.subvolume("distribute", 4, hosts: 1)
        #expect(try Self.place([spread]).bricks.count == 4)
    }

    @Test(arguments: [
        ("/b", "/b", true), ("/b", "/b/c", true), ("/b", "/b1", false), ("/b/c", "/b", true),
        ("/b", "/b-c/d", false),
    ])
    func bricksOfOneHostDoNotOverlap(one: String, other: String, overlap: Bool) throws {
        let host = PeerID(high: 1, low: 1)
        // "/b!" sorts between the two paths in byte order, but is inside neither.
        let bricks = try [one, "/b!", other].map {
            VolumeSpec.RequestedBrick(peer: host, path: try BrickPath(validating: $0))
        }
        let spec = VolumeSpec.Subvolume(type: "distribute", bricks: bricks)
        if overlap {
            #expect(throws: PlacementError.self) { try Self.place([spec], force: true) }
        } else {
            #expect(try Self.place([spec]).bricks.count == 3)
        }
    }

    @Test func bricksOnOneNodeCannotShareAVolfileName() throws {
        let specs = try [(1, "/a/b"), (1, "/a-b"), (2, "/a/b"), (1, "/a/c")].map { host, path in
            VolumeSpec.RequestedBrick(
                peer: PeerID(high: 1, low: UInt64(host)), path: try BrickPath(validating: path))
        }
        let both = VolumeSpec.Subvolume(type: "distribute", bricks: specs)
        #expect(throws: PlacementError.self) { try Self.place([both], force: true) }
        let apart = VolumeSpec.Subvolume(type: "distribute", bricks: Array(specs.dropFirst()))
        #expect(try Self.place([apart]).bricks.count == 3)
    }

    @Test func aSetWithoutBricksIsRefused() throws {
        let host = PeerID(high: 1, low: 1)
        let one = VolumeSpec.Subvolume(
            type: "distribute",
            bricks: [.init(peer: host, path: try BrickPath(validating: "/b"))])
        let none = VolumeSpec.Subvolume(type: "distribute", bricks: [])
        for spec in [[one, none], [none, one]] {
            #expect(throws: PlacementError.noBricks) { try Self.place(spec) }
        }
    }
}
