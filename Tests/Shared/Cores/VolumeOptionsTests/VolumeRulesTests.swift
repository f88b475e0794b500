import GlusterModel
import Testing
import VolumeOptions

/// Option rules that depend on a volume's topology or its other options.
@Suite struct VolumeRulesTests {
    private let table = OptionTable.standard
    private static let least = "performance.cache-min-file-size"
    private static let most = "performance.cache-max-file-size"

    private func volume(_ options: [String: String] = [:]) throws -> Volume {
        let bricks = try (0..<3).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/bricks/\(index)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
            state: .created, generation: 1, bricksCount: 3, digest: "")
        return Volume(
            head: head,
            topology: Topology(layout: .replicate(copies: 3, arbiter: false), bricks: bricks),
            options: options)
    }

    @Test(arguments: [
        ["cluster.read-subvolume-index": "2"], ["cluster.read-subvolume-index": "-1"],
        [least: "1MB", most: "1MB"], [least: "0"], [least: "2MB"], [most: "1KB"],
        ["performance.aggregate-size": "1MB"],
        [
            "performance.aggregate-size": "2MB", "performance.write-behind-window-size": "4MB",
        ],
    ])
    func acceptsCompatibleOptions(changes: [String: String]) throws {
        #expect(try table.validate(changes, of: volume()) == changes)
    }

    /// With each of these no client could mount the volume (afr.c, io-cache.c and write-behind.c,
    /// `init`).
    @Test(arguments: [
        ["cluster.read-subvolume-index": "3"], ["cluster.read-subvolume-index": "-2"],
        [least: "1", "performance.io-cache": "on"],
        [least: "2MB", most: "1MB"], ["performance.aggregate-size": "2MB"],
        [
            "performance.aggregate-size": "1MB", "performance.write-behind-window-size": "512KB",
        ],
    ])
    func whatDoesNotGoTogetherIsRefused(changes: [String: String]) throws {
        let volume = try volume()
        #expect(throws: OptionError.self) { try table.validate(changes, of: volume) }
    }

    @Test(arguments: [
        ([most], [least: "1MB", "performance.io-cache": "on"], false),
        ([least], [most: "1MB"], true),
        ([least, most], [:], true),
        // An existing conflict does not block an unrelated reset.
        (["network.ping-timeout"], [least: "1MB"], true),
    ])
    func aResetCannotLeaveConflictingOptions(
        keys: [String], after: [String: String], isTaken: Bool
    ) throws {
        let volume = try volume([Self.least: "1MB", Self.most: "2MB"])
        let result = Result { () throws(OptionError) in
            try table.checkReset(of: keys, of: volume, leaving: after)
        }
        #expect(((try? result.get()) != nil) == isTaken)
    }

    @Test func parallelReaddirNeedsACache() throws {
        var volume = try volume([
            "performance.parallel-readdir": "on", "performance.readdir-ahead": "on",
        ])
        let change = ["performance.rda-cache-limit": "0"]
        #expect(try table.validate(change, of: volume) == change)
        volume.topology = Topology(layout: .distribute, bricks: volume.topology.bricks)
        #expect(throws: OptionError.self) { try table.validate(change, of: volume) }
    }

    @Test(arguments: ["cluster.switch", "network.compression", "storage.linux-aio"])
    func harmfulOptionsMustStayOff(key: String) throws {
        #expect(try table.validate(key, "disable").value == "off")
        let error = #expect(throws: OptionError.self) { try table.validate(key, "on") }
        #expect(error?.description.contains("cannot turn on option") == true)
    }

    @Test(
        arguments: [
            ([:], "features.trash-dir", "bin", "this option requires features.trash"),
            ([least: "1MB"], "performance.io-cache", "on", "would exceed"),
            (["features.worm": "on"], "features.read-only", "on", "features.worm is on"),
            (["features.read-only": "on"], "features.worm", "on", "features.read-only is on"),
            (["server.root-squash": "on"], "performance.read-after-open", "off", "root-squash"),
        ] as [([String: String], String, String, String)])
    func conflictingOptionsAreRefused(
        stored: [String: String], key: String, value: String, reason: String
    ) throws {
        let volume = try volume(stored)
        let error = #expect(throws: OptionError.self) {
            try table.validate([key: value], of: volume)
        }
        #expect(error?.description.contains(reason) == true)
    }
}
