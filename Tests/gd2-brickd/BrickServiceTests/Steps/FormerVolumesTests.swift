import Feature
import GD2Error
import GlusterModel
import HostSystem
import Logging
import StoreAPI
import Synchronization
import TemporaryFolder
import Testing
import Transaction

@testable import BrickService
@testable import StoreMirror

@Suite struct FormerVolumesTests {
    private static let peer = PeerID(high: 0, low: 1)
    private static let id = VolumeID(high: 0, low: 1)

    /// A distribute volume with these bricks, all provisioned by gd2.
    private func volume(_ numbers: [Int], generation: Int = 1) throws -> Volume {
        let bricks = try numbers.map { number in
            var brick = Brick(
                id: BrickID(high: 0, low: UInt64(number)), peer: Self.peer,
                path: try BrickPath(validating: "/d/brick-\(number)"), index: number)
            brick.space = BrickSpace(device: "/d", provisioner: "btrfs", bytes: 1)
            return brick
        }
        let head = VolumeHead(
            id: Self.id, name: try VolumeName(validating: "gv0"), state: .started,
            generation: generation, bricksCount: bricks.count, digest: "")
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: bricks), options: [:])
    }

    private func view(_ volume: Volume?, epoch: UInt64 = 1, revision: Int64 = 10) -> ClusterState {
        var state = ClusterState()
        state.identity = StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: Self.peer, epoch: Epoch(epoch))
        (state.revision, state.freshness) = (revision, .current)
        state.set(Self.id, volume)
        return state
    }

    private func open(_ directory: String, after last: ClusterState) -> FormerVolumes {
        FormerVolumes(directory: directory, last: last, log: Logger(label: "test")) { 1_000 }
    }

    private func step(_ name: StepName, _ volume: Volume) -> Step {
        Step(
            name: name, peer: Self.peer,
            arguments: BrickArguments(
                volume: volume.id, name: volume.name, bricks: volume.topology.bricks,
                flags: BrickFlags()))
    }

    private final class Deleted: Sendable { let bricks = Mutex<[Int]>([]) }

    private func purge(_ volume: Volume, _ former: FormerVolumes) async throws -> [Int] {
        let deleted = Deleted()
        try await former.purge(volume.topology.bricks.map(\.id)) { brick in
            deleted.bricks.withLock { $0.append(brick.index) }
        }
        return deleted.bricks.withLock(\.self)
    }

    @Test func theRetentionAndAnInterruptedRenameSurviveARestart() async throws {
        try await TemporaryFolder.with { directory in
            var old = try volume([0, 1])
            old.topology.layout = .replicate(copies: 2, arbiter: false)
            let (brick, new) = (old.topology.bricks[0], try VolumeName(validating: "new"))
            let former = open(directory, after: view(old))
            _ = await former.see(view(nil), changed: nil)
            try await former.trash(brick, of: step(.removeBricks, old).arguments)
            try await former.setRetention([brick.id: 60])
            #expect(await former.healNames(of: Self.id, besides: old.name).isEmpty)
            try await former.addHealName(new, of: Self.id)
            let restarted = open(directory, after: view(nil))
            #expect(await restarted.healNames(of: Self.id, besides: old.name) == [new])
            #expect(await restarted.record(of: Self.id)?.trash.first?.keepSeconds == 60)
        }
    }

    @Test func aRestoreToAnotherVolfileNameIsHeld() async throws {
        try await TemporaryFolder.with { directory in
            var renamed = try volume([0])
            let restored = view(renamed, epoch: 2)
            renamed.head.volfileName = try VolumeName(validating: "new")
            let former = open(directory, after: view(renamed))
            #expect(await former.see(restored, changed: nil) == [Self.id])
        }
    }

    /// A restored snapshot has a new epoch; a restored backup has only a lower revision.
    @Test(arguments: [(2, 20), (1, 5)] as [(UInt64, Int64)])
    func anOlderTopologyIsHeldUntilTheStoreCatchesUp(epoch: UInt64, revision: Int64) async throws {
        try await TemporaryFolder.with { directory in
            let (old, new) = (try volume([0]), try volume([0, 1], generation: 2))
            let restored = view(old, epoch: epoch, revision: revision)
            #expect(await open(directory, after: view(new)).see(restored, changed: []) == [Self.id])
            let restarted = open(directory, after: restored)
            #expect(await restarted.see(restored, changed: nil) == [Self.id])
            // Restoring once more keeps the newest definition.
            #expect(await restarted.see(view(nil, epoch: 3), changed: nil) == [Self.id])
            #expect(await restarted.record(of: Self.id)?.definition?.volume == new)
            #expect(await restarted.see(view(new, epoch: 3), changed: nil).isEmpty)
            #expect(await open(directory, after: restored).summaries.isEmpty)
        }
    }

    @Test(arguments: [true, false])
    func anOlderViewThatAdmitsMoreClientsIsHeld(isOlder: Bool) async throws {
        var closed = try volume([0])
        closed.options["auth.allow"] = "none"
        var (last, restored) = (view(closed), view(try volume([0]), epoch: 2))
        last.volumeRevisions[Self.id] = 5
        restored.volumeRevisions[Self.id] = isOlder ? 4 : 6
        let views: [ClusterState] = [last, restored, view(closed, epoch: 2)]
        try await TemporaryFolder.with { directory in
            let former = open(directory, after: views[0])
            #expect(await former.see(views[1], changed: nil).isEmpty != isOlder)
            #expect(await former.see(views[2], changed: nil).isEmpty)
        }
    }

    @Test func onlyAViewThatHidesFilesIsHeld() async throws {
        var sharded = try volume([0])
        sharded.options["features.shard"] = "on"
        let cases = try [
            (volume([0]), volume([0]), false), (volume([0], generation: 2), volume([0]), false),
            (volume([0]), volume([1], generation: 2), false), (volume([1]), volume([0]), true),
            (sharded, volume([0]), true),
        ]
        for (ran, stored, isHeld) in cases {
            try await TemporaryFolder.with { directory in
                let held = await open(directory, after: view(ran)).see(
                    view(stored, epoch: 2), changed: nil)
                #expect(held.isEmpty != isHeld)
            }
        }
    }

    @Test func aRestoredJournalLeavesNewerBricksAlone() async throws {
        try await TemporaryFolder.with { directory in
            let former = open(directory, after: view(try volume([0])))
            let create = step(.prepareBricks, try volume([0, 1]))
            await #expect(throws: GD2Error.self) {
                try await former.remainder(of: create, isUndo: true, in: Epoch(2))
            }
            _ = await former.see(view(nil, epoch: 2), changed: nil)
            for (step, isUndo) in [
                (create, true), (step(.removeBricks, try volume([0, 1])), false),
            ] {
                let rest = try await former.remainder(of: step, isUndo: isUndo, in: Epoch(2))
                #expect(rest.arguments.bricks.map(\.index) == [1])
            }
        }
    }

    @Test func onlyBricksThatNoVolumeUsesArePurged() async throws {
        try await TemporaryFolder.with { directory in
            let gv0 = try volume([0, 1])
            let (former, removal) = (open(directory, after: view(gv0)), step(.removeBricks, gv0))
            for brick in gv0.topology.bricks {
                try await former.trash(brick, of: removal.arguments)
            }
            // The step has run before this node has seen the deletion.
            _ = await former.see(view(gv0), changed: [])
            #expect(try await purge(gv0, former).isEmpty)
            #expect(await former.see(view(nil, revision: 11), changed: [Self.id]).isEmpty)
            #expect(await former.record(of: Self.id)?.definition?.volume == gv0)
            #expect(try await purge(volume([0]), former) == [0])
            try await former.claim(removal.arguments)
            await #expect(throws: GD2Error.self) { try await purge(gv0, former) }
            _ = await former.see(view(gv0, revision: 12), changed: [Self.id])
            #expect(await former.summaries.isEmpty)
        }
    }

    @Test(arguments: [true, false])
    func aLostBrickLeavesTheTrashUnlessItsVolumeIsDeleted(isDeleted: Bool) async throws {
        try await TemporaryFolder.with { directory in
            let gv0 = try volume([0, 1, 2])
            let former = open(directory, after: view(gv0))
            let rest: Volume? = isDeleted ? nil : try volume([2], generation: 2)
            _ = await former.see(view(rest, revision: 12), changed: [Self.id])
            let bricks = gv0.topology.bricks
            for brick in bricks.prefix(2) {
                try await former.trash(brick, of: step(.removeBricks, gv0).arguments)
            }
            try await former.forget(Set(bricks.map(\.id))) { brick throws(GD2Error) in
                if brick == bricks[1] { throw GD2Error(.unavailable, "target is busy") }
            }
            let left = await open(directory, after: view(rest)).summaries.flatMap(\.trash)
            #expect(left.map(\.brick) == (isDeleted ? [bricks[0], bricks[1]] : [bricks[1]]))
        }
    }

    @Test func eachPurgedBrickHasOneEvent() async throws {
        try await TemporaryFolder.with { directory in
            let gv0 = try volume([0, 1])
            let former = open(directory, after: view(nil))
            let bricks = gv0.topology.bricks
            try await former.trash(bricks[0], of: step(.removeBricks, gv0).arguments)
            let events = try await former.purge((bricks + bricks).map(\.id)) { _ in }
            #expect(events.map(\.name) == ["trash.purged"])
            #expect(events.first?.data["volume.name"] == "gv0")
            #expect(events.first?.data["brick.path"] == "/d/brick-0")
        }
    }

    @Test func aNewBrickEvictsOnlyOneBrickOfItsSizeFromTheTrash() throws {
        let bricks = try volume([0, 1, 2]).topology.bricks
        let bytes = try #require(bricks[0].space).grossBytes
        #expect(TrashEviction.first(of: bricks, freeing: 0).isEmpty)
        #expect(TrashEviction.first(of: bricks, freeing: bytes) == [bricks[0]])
        #expect(TrashEviction.first(of: bricks, freeing: bytes + 1).count == 2)
    }

    @Test func abandonedBricksGoToTheTrash() async throws {
        try await TemporaryFolder.with { directory in
            let new = try volume([0, 1], generation: 2)
            let former = open(directory, after: view(new))
            _ = await former.see(view(try volume([0]), epoch: 2), changed: nil)
            #expect(try await purge(new, former).isEmpty)
            let kept = view(try volume([0], generation: 3), epoch: 2)
            #expect(await former.see(kept, changed: nil).isEmpty)
            #expect(try await purge(new, former) == [1])
        }
    }

    @Test func aBrickReusedByAnotherVolumeIsNotPurged() async throws {
        try await TemporaryFolder.with { directory in
            let gv0 = try volume([0])
            var (rescue, state) = (gv0, view(nil))
            rescue.head.id = VolumeID(high: 0, low: 2)
            state.set(rescue.id, rescue)
            let former = open(directory, after: state)
            try await former.trash(gv0.topology.bricks[0], of: step(.removeBricks, gv0).arguments)
            #expect(try await purge(gv0, former).isEmpty)
            #expect(await former.summaries.isEmpty)
        }
    }

    @Test func aDamagedRecordBlocksTheRemovalOfBricks() async throws {
        try await TemporaryFolder.with { directory in
            try DurableFile.replace("\(directory)/\(Self.id).json", with: [0])
            let (former, removal) = (
                open(directory, after: view(nil)), step(.removeBricks, try volume([0]))
            )
            await #expect(throws: GD2Error.self) {
                try await former.remainder(of: removal, isUndo: false, in: Epoch(1))
            }
        }
    }

    @Test func aRestoredVolumeDoesNotRunUnderTheNameOfItsSuccessor() async throws {
        try await TemporaryFolder.with { directory in
            var deleted = try volume([1])
            deleted.head.id = VolumeID(high: 0, low: 2)
            var restored = view(nil, epoch: 2)
            restored.set(deleted.id, deleted)
            let former = open(directory, after: view(try volume([0])))
            #expect(await former.see(restored, changed: nil) == [Self.id])
            #expect(await former.namesakes == [deleted.id])
            try await former.abandon(Self.id)
            #expect(await former.namesakes == [])
        }
    }

    @Test func aNewTopologyIsOnDiskBeforeItRuns() async throws {
        let (small, large) = (try volume([0]), try volume([0, 1], generation: 2))
        var (sharded, tuned) = (small, small)
        sharded.options["features.shard"] = "on"
        tuned.options["performance.nl-cache"] = "on"
        let cases: [(Volume?, Volume?, Int)] = [
            (nil, small, 1), (small, large, 1), (small, sharded, 1), (small, nil, 1),
            (small, tuned, 0),
        ]
        for (before, after, writes) in cases {
            try await TemporaryFolder.with { directory in
                await confirmation(expectedCount: writes) { written in
                    _ = await open(directory, after: view(before)).see(
                        view(after, revision: 11), changed: [Self.id], persist: { written() })
                }
            }
        }
    }

    /// The node last saw the volume change at revision 8 of epoch 1.
    @Test(
        arguments: [
            (1, 1, 12, [0, 1], false), (2, 2, 5, [0, 1], false), (1, 1, 5, [0, 1], true),
            (1, 2, 12, [0, 1], true), (2, 2, 12, [0], true),
        ] as [(UInt64, UInt64, Int64, [Int], Bool)])
    func aMissedDeletionIsNotALoss(
        began: UInt64, ended: UInt64, token: Int64, bricks: [Int], isLost: Bool
    ) async throws {
        var record = TransactionRecord(
            id: TransactionID(high: 0, low: 1), owner: IncarnationID(high: 0, low: 1), lock: "gv0",
            fence: FencingToken(epoch: Epoch(began), token: 0), operation: .deleteVolume,
            steps: [step(.removeBricks, try volume(bricks))])
        record.fence = FencingToken(epoch: Epoch(ended), token: token)
        record.phase = .committed(step: 0)
        let cleanup = try #require(PendingCleanup(of: record, step: 0))
        try await TemporaryFolder.with { directory in
            var last = view(try volume([0, 1]))
            last.volumeRevisions[Self.id] = 8
            let lost = await open(directory, after: last).see(
                view(nil, epoch: 2), changed: nil, cleanups: { [cleanup] })
            #expect(lost.isEmpty != isLost)
        }
    }

    @Test func anUnlistableDirectoryBlocksTheRemovalOfBricks() async throws {
        try await TemporaryFolder.with { directory in
            try DurableFile.replace(directory + "/former", with: [0])
            let former = open(directory + "/former", after: view(nil))
            let removal = step(.removeBricks, try volume([0]))
            await #expect(throws: GD2Error.self) {
                try await former.remainder(of: removal, isUndo: false, in: Epoch(1))
            }
        }
    }
}
