import CLinux
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import StoreAPI
import StoreMirror
import TemporaryFolder
import Testing
import Transaction

@testable import BrickService

/// Tests replacement bricks on real directories.
@Suite(.enabled(if: geteuid() == 0, "trusted extended attributes need root"))
struct ReplacementDirectoryTests {
    private static let volume = VolumeID(high: 1, low: 1)
    private static let other = VolumeID(high: 2, low: 2)

    private func withFolder(_ body: (String, BrickDirectory) throws -> Void) throws {
        try TemporaryFolder.with(onDisk: true) { directory in
            try body(directory, BrickDirectory(path: try BrickPath(validating: directory)))
        }
    }

    private func value(_ name: String, _ path: String) -> [UInt8]? {
        BrickDirectory.read(name, path)
    }

    @Test func onlyAHeldBrickHasItsFilesSetAside() throws {
        try withFolder { directory, brick in
            let (volume, id) = (Self.volume, BrickID(high: 0, low: 1))
            try brick.mark(volume)
            for name in ["data", ".glusterfs/ab"] { mkdir("\(directory)/\(name)", 0o700) }
            let first = CounterCalls.Change(volume: volume, brick: id, found: nil, next: 7)
            try brick.setCounter(first)
            #expect(brick.counter(of: id, in: volume)?.value == 7)
            #expect(brick.counter(of: BrickID(high: 0, low: 2), in: volume)?.value == nil)
            #expect(throws: GD2Error.self) { try brick.setCounter(first, holds: true) }
            #expect(throws: GD2Error.self) { try brick.setFilesAside(of: volume, releases: false) }
            let hold = CounterCalls.Change(volume: volume, brick: id, found: 7, next: 7)
            try brick.setCounter(hold, holds: true)
            try brick.setFilesAside(of: volume, releases: false)
            #expect(brick.problem(volume) != nil)
            try brick.setFilesAside(of: volume, releases: true)
            #expect(brick.problem(volume) == nil && brick.isEmptyReplacement(of: volume))
            for name in ["data", ".glusterfs/ab"] {
                #expect(!FileTree.exists("\(directory)/\(name)"))
                #expect(FileTree.exists("\(brick.path.revertedFiles)/7/\(name)"))
            }
        }
    }

    @Test func aReplacementIsFlaggedAsEmptyUntilItIsSettled() throws {
        try withFolder { _, brick in
            for _ in 0..<2 {
                try brick.checkEmpty()
                try brick.markEmpty(Self.volume)
                try brick.mark(Self.volume)
            }
            #expect(brick.isEmptyReplacement(of: Self.volume))
            #expect(!brick.isEmptyReplacement(of: Self.other))
            #expect(brick.problem(Self.volume) == nil)
            for _ in 0..<2 { try brick.makeNew(isReplicated: true) }
            try brick.settleReplacement()
            #expect(!brick.isEmptyReplacement(of: Self.volume) && brick.isMarked(Self.volume))
            #expect(
                value("trusted.afr.dirty", brick.text) == [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1])
        }
    }

    @Test(arguments: [true, false]) func undoRestoresTheDirectory(isHalf: Bool) throws {
        try withFolder { directory, brick in
            try brick.markEmpty(Self.volume)
            if !isHalf { try brick.mark(Self.volume) }
            for _ in 0..<2 { brick.undoMark(Self.volume) }
            #expect(
                value("trusted.gd2.empty-for", directory) == nil && !brick.isMarked(Self.volume))
            #expect(try FileManager.default.contentsOfDirectory(atPath: directory).isEmpty)
        }
    }

    @Test func undoRestoresTheIDOfAnotherVolume() throws {
        try withFolder { directory, brick in
            try brick.mark(Self.other)
            try brick.markEmpty(Self.volume)
            try brick.mark(Self.volume)
            brick.undoMark(Self.volume)
            #expect(brick.isMarked(Self.other) && value("trusted.gd2.empty-for", directory) == nil)
        }
    }

    @Test(arguments: ["file", ".hidden", ".glusterfs/00"])
    func rejectsANonEmptyDirectory(name: String) throws {
        try withFolder { directory, brick in
            let path = "\(directory)/\(name)"
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
            let error = #expect(throws: GD2Error.self) { try brick.checkEmpty() }
            #expect(error?.code == .conflict && error?.message.contains("is not empty") == true)
        }
    }

    @Test func systemDirectoriesDoNotCountAsContent() throws {
        try withFolder { directory, brick in
            for name in ["lost+found", ".glusterfs"] {
                try FileManager.default.createDirectory(
                    atPath: "\(directory)/\(name)", withIntermediateDirectories: false)
            }
            try brick.checkEmpty()
        }
    }

    @Test func clearsStaleAttributesFromEarlierUse() throws {
        try withFolder { directory, brick in
            let stale = [
                "trusted.afr.gv0-client-1", "trusted.glusterfs.dht", "trusted.gfid",
                "trusted.glusterfs.quota.size.1",
            ]
            for name in stale + ["trusted.mine"] { setxattr(directory, name, "x", 1, 0) }
            try brick.makeNew(isReplicated: false)
            for name in stale { #expect(value(name, directory) == nil, "\(name)") }
            #expect(value("trusted.mine", directory) != nil)
            #expect(value("trusted.afr.dirty", directory) == nil)
        }
    }

    /// `force` alone would fill the root file system.
    @Test func aDiskThatMayNotBeMountedIsRefused() throws {
        let missing = BrickDirectory(path: try BrickPath(validating: "/etc/no-such-brick"))
        let onRoot = BrickDirectory(path: try BrickPath(validating: "/etc"))
        for brick in [missing, onRoot] {
            #expect(throws: GD2Error.self) { try brick.checkMounted(BrickFlags(force: true)) }
            try brick.checkMounted(
                BrickFlags(allowRootDirectory: true, createBrickDirectory: true))
        }
        #expect(throws: GD2Error.self) {
            try missing.checkMounted(BrickFlags(createBrickDirectory: true))
        }
    }

    /// A reset can find an empty directory, an intact brick, or only GlusterFS's internal files.
    @Test(
        arguments: [
            ([], false), (["lost+found"], false), ([".glusterfs/00", "file"], true),
            ([".glusterfs/ab/cd/abcd"], nil), ([".glusterfs/ab/cd/abcd", ".trashcan"], nil),
            ([".glusterfs/00/00/00000000-0000-0000-0000-000000000001", ".glusterfs/ab/cd"], false),
        ] as [([String], Bool?)])
    func aBrickThatHasItsFilesIsTold(names: [String], hasFiles: Bool?) throws {
        try withFolder { directory, brick in
            try brick.mark(Self.volume)
            for name in names {
                try FileManager.default.createDirectory(
                    atPath: "\(directory)/\(name)", withIntermediateDirectories: true)
            }
            if let hasFiles {
                #expect(try brick.hasFiles(of: Self.volume) == hasFiles)
                #expect(try !brick.hasFiles(of: Self.other))
            } else {
                #expect(throws: GD2Error.self) { try brick.hasFiles(of: Self.volume) }
            }
            if hasFiles == false {
                _ = brick.clearIfUnused(Self.volume)
                try brick.checkEmpty()
            } else {
                #expect(!brick.clearIfUnused(Self.volume) && brick.hasInternals == true)
            }
        }
    }
}

@Suite struct LiftedFencesTests {
    private static func state(generation: Int?) throws -> (StoredFence, ClusterState) {
        let id = VolumeID(high: 1, low: 1)
        let name = try VolumeName(validating: "gv0")
        let fence = StoredFence(
            volume: id, name: name, generation: 3, by: "root", job: JobID(high: 1, low: 1),
            sinceMs: 1)
        var state = ClusterState()
        if let generation {
            state.volumes[id] = Volume(
                head: VolumeHead(
                    id: id, name: name, state: .started, generation: generation, bricksCount: 0,
                    digest: ""), topology: Topology(layout: .distribute, bricks: []), options: [:])
        }
        return (fence, state)
    }

    @Test(arguments: [(2, false), (3, true), (4, true), (nil, true)] as [(Int?, Bool)])
    func aFenceIsLiftedOnceTheNodeSeesTheChange(generation: Int?, isOver: Bool) throws {
        let (fence, state) = try Self.state(generation: generation)
        #expect(LiftedFences.isOver(fence, state) == isOver)
    }

    @Test func anUnreadableVolumeIsNotTreatedAsDeleted() throws {
        var (fence, state) = try Self.state(generation: nil)
        state.unreadableVolumes = [fence.volume]
        fence.generation = 1
        #expect(!LiftedFences.isOver(fence, state))
    }
}

/// A new brick waits for the brick that it replaces to stop.
@Suite struct OldBrickWaitTests {
    private static func view(_ operation: TransactionRecord.Operation) throws -> MirrorView {
        let identity = StoreIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
        let id = TransactionID(high: 3, low: 3)
        let arguments = BrickArguments(
            volume: VolumeID(high: 1, low: 1), name: try VolumeName(validating: "gv0"), bricks: [],
            flags: BrickFlags())
        var record = TransactionRecord(
            id: id, owner: IncarnationID(high: 4, low: 4), lock: "volume/gv0",
            fence: FencingToken(epoch: Epoch(1), token: 1), operation: operation,
            steps: [Step(name: .removeBricks, peer: identity.peer, arguments: arguments)])
        record.phase = .committed(step: 0)
        let key = identity.keys.transaction(id)
        let value = KeyValue(
            key: key, value: try RecordCoding.encode(record), createRevision: 1, modRevision: 1)
        return MirrorView(identity: identity, revision: 1, values: MirroredValues([value]))
    }

    @Test func waitsForAReplacementInTheSameVolume() throws {
        let view = try Self.view(.replaceBrick)
        #expect(BrickAnnouncer.isReplacing(VolumeID(high: 1, low: 1), view))
        #expect(!BrickAnnouncer.isReplacing(VolumeID(high: 9, low: 9), view))
    }

    @Test func doesNotWaitForOtherOperations() throws {
        let id = VolumeID(high: 1, low: 1)
        #expect(try !BrickAnnouncer.isReplacing(id, Self.view(.deleteVolume)))
        #expect(!BrickAnnouncer.isReplacing(id, MirrorView()))
    }
}
