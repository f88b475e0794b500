import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct BackupRestoreTests {
    private func entry(
        _ id: String, _ seconds: Int64, origin: String = "old", isComplete: Bool = true
    )
        -> BackupReport.Entry
    {
        var entry = BackupReport.Entry(
            id: id, host: "gv0", seconds: seconds, tags: ["origin": origin])
        entry.receipt = isComplete ? "receipt" : nil
        return entry
    }

    private func choice(
        _ entries: [BackupReport.Entry], id: String? = nil, until: Int64? = nil,
        local: Volume? = nil
    ) -> String? {
        var request = BackupRestoreReq()
        (request.volume, request.id) = ("gv0", id)
        let target = BackupTarget(name: "offsite", url: "/b")
        return try? BackupRestoration.choose(
            among: entries, request, until: until, own: local?.id.description, in: target
        ).id
    }

    @Test func anIncompleteBackupIsUsedOnlyByItsID() {
        let entries = [entry("aaaa", 1), entry("bbbb", 2), entry("cccc", 3, isComplete: false)]
        #expect(choice(entries) == "bbbb")
        #expect(choice(entries, until: 1) == "aaaa")
        #expect(choice(entries, until: 0) == nil)
        #expect(choice(entries, id: "CCCC") == "cccc")
        #expect(choice(Array(entries.prefix(1)), id: "") == nil)
    }

    @Test(arguments: [("abc", "too short"), ("abcd", "too short"), ("ffff", "has no backup")])
    func anAmbiguousIDIsNotReportedAsMissing(id: String, cause: String) {
        var request = BackupRestoreReq()
        request.id = id
        let error = #expect(throws: GD2Error.self) {
            try BackupRestoration.choose(
                among: [entry("abcd1", 1), entry("abcd2", 2)], request, until: nil, own: nil,
                in: BackupTarget(name: "offsite", url: "/b"))
        }
        #expect(error?.message.contains(cause) == true)
    }

    @Test func savedOptionsReadmitNoClient() {
        let saved = ["auth.allow": "h1,h2", "features.shard": "on"]
        var (origin, new) = (BackupSite.volume, BackupSite.volume)
        origin.options = ["auth.allow": "h1"]
        new.head.state = .created
        #expect(RestoredAccess.options(saved, origin: origin, target: new)["auth.allow"] == "h1")
        #expect(RestoredAccess.options(saved, origin: nil, target: new) == saved)
        let kept = ["features.shard": "on"]
        #expect(RestoredAccess.options(saved, origin: origin, target: origin) == kept)
        #expect(RestoredAccess.options(saved, origin: nil, target: origin) == kept)
        #expect(RestoredAccess.notes(origin: origin, target: new, appliesOptions: false).count == 1)
    }

    @Test func volumesWithTheSameNameAreNotConfused() {
        let volume = BackupSite.volume
        let entries = [
            entry("mine", 2, origin: "\(volume.id)"), entry("else", 3), entry("past", 1),
        ]
        #expect(choice(entries) == nil)
        #expect(choice(entries, local: volume) == "mine")
        #expect(choice(entries, until: 1, local: volume) == nil)
        #expect(choice(entries, until: 1) == "past")
        #expect(choice(entries, id: "past", local: volume) == "past")
        #expect(BackupRestoration.originNotes(of: entries[0], local: volume).isEmpty)
        #expect(BackupRestoration.originNotes(of: entries[1], local: volume).count == 1)
        let notes = BackupRestoration.namesakeNotes(of: entries[0], among: entries)
        #expect(notes.map { $0.hasSuffix("--id else") } == [true])
        #expect(BackupRestoration.namesakeNotes(of: entries[0], among: [entries[0]]).isEmpty)
    }

    @Test func aDoubtfulBackupIsMentionedWhetherChosenOrSkipped() {
        var entries = [entry("aaaa", 1), entry("bbbb", 2, isComplete: false)]
        entries[1].doubts = ["a brick was offline"]
        let notes = entries.flatMap {
            BackupRestoration.warnings(about: $0, among: entries, BackupRestoreReq(), until: nil)
        }
        #expect(notes.first?.hasSuffix("--id bbbb") == true)
        #expect(notes.last?.hasSuffix("a brick was offline") == true)
    }

    @Test(arguments: [
        ("features.read-only", false, true), ("features.worm", false, true),
        ("features.worm-file-level", true, true), ("features.worm-file-level", false, false),
        ("server.root-squash", true, false),
    ])
    func protectedFilesAreNotWritten(key: String, overwrites: Bool, isBlocked: Bool) throws {
        var volume = BackupSite.volume
        volume.options[key] = "on"
        var restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "restored")
        restore.overwrites = overwrites
        #expect((BackupRestoration.blocker(of: restore, into: volume) != nil) == isBlocked)
    }

    @Test(arguments: [4, 5]) func anExtraBrickIsTheThinArbiter(count: Int) throws {
        let shape = try #require(
            BackupShape(tags: ["layout": "replica-2-0", "thin-arbiter": "yes"]))
        var request = BackupRestoreReq()
        request.bricks = (1...count).map { BrickReq(peerid: "h\($0)", path: "/b") }
        let creation = try shape.request("new", request)
        #expect(creation.subvols?.count == 2)
        #expect(creation.thinArbiter == (count == 5 ? "h5:/b" : nil))
    }

    @Test func aNewVolumeListsWhatItDeletesFromTheTrash() async throws {
        let site = try await DeviceSite(nodes: 1)
        var brick = Brick(
            id: BrickID(high: 0, low: 1), peer: DeviceSite.id(1),
            path: try BrickPath(validating: "/d1/b0"), index: 0)
        brick.space = BrickSpace(device: "/d1", provisioner: "btrfs", bytes: 40 * gib)
        var old = FormerVolume(
            id: VolumeID(high: 0, low: 7), name: try VolumeName(validating: "old"))
        old.trash.append(FormerVolume.TrashedBrick(brick, since: 0))
        let key = Device.key(DeviceSite.id(1), "/d1")
        site.state.withLock { [old] in $0.former = [old] }
        site.state.withLock { $0.usages[key] = DeviceUsage(free: gib / 2, percent: 80) }
        var creation = VolCreateReq(name: "fresh", subvols: [])
        creation.size = 5 * gib
        let placed = await BackupRestoration.placement(of: creation, site)
        #expect(placed.losses.map(\.object) == ["brick/n1:/d1/b0"])
        creation.size = 500 * gib
        let unplaced = await BackupRestoration.placement(of: creation, site)
        #expect(unplaced.changes.isEmpty)
        #expect(unplaced.notes.count == 1)
    }

    @Test func aPoolIsRestoredAsAPoolOnlyUnderItsName() throws {
        var volume = BackupSite.volume
        let name = "\(volume.name)"
        volume.head.metadata["claim.pool"] = name
        let shape = try #require(BackupShape(tags: BackupShape(of: volume).tags))
        var request = BackupRestoreReq()
        request.size = 1 << 30
        #expect(try shape.request(name, request).metadata == ["claim.pool": name])
        #expect(try shape.request("copy", request).metadata == nil)
    }

    @Test func theTagsRecordAThinArbiter() throws {
        var volume = BackupSite.volume
        #expect(BackupShape(tags: BackupShape(of: volume).tags)?.hasThinArbiter == false)
        volume.topology.thinArbiter = .elsewhere(host: "t", path: try BrickPath(validating: "/t"))
        #expect(BackupShape(tags: BackupShape(of: volume).tags)?.hasThinArbiter == true)
    }

    @Test(
        arguments: [
            ("2026-03-15", 1_773_619_199), ("2026-03-15T13:00:00+01:00", 1_773_576_000),
            ("2026-02-31", nil), ("15.03.2026", nil), ("", nil),
        ] as [(String, Int64?)])
    func aDateIncludesItsWholeDay(text: String, seconds: Int64?) {
        var request = BackupRestoreReq()
        request.at = text
        #expect((try? BackupRestoration.moment(request)) == seconds)
    }

    @Test(arguments: [
        SubvolumeLayout.distribute, .replicate(copies: 2, arbiter: true),
        .disperse(bricks: 6, redundancy: 2),
    ])
    func theTagsDescribeTheLayout(layout: SubvolumeLayout) throws {
        var volume = BackupSite.volume
        volume.topology.layout = layout
        let shape = try #require(BackupShape(tags: BackupShape(of: volume).tags))
        #expect(shape.layout == layout)
        var request = BackupRestoreReq()
        #expect(throws: GD2Error.self) { try shape.request("new", request) }
        request.bricks = (0..<6).map { BrickReq(peerid: "h1", path: "/\($0)") }
        #expect(try shape.request("new", request).subvols?.count == 6 / layout.bricksCount)
    }

    @Test(arguments: ["", "replica-0-0", "disperse-3", "stripe-2-0", "replica-999-0"])
    func anUnknownLayoutIsNotGuessed(text: String) {
        #expect(BackupShape(tags: ["layout": text]) == nil)
    }
}
