import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing
import Transaction

@testable import FeatureControl

struct SnapshotRoutesTests {
    private func call(_ name: String = "") -> RouteCall {
        RouteCall(caller: "uid 0", parameters: ["snapshot": name])
    }

    private func route(_ name: String) throws -> FeatureRoute {
        try #require(SnapshotRoutes.all.first { $0.description.name == name })
    }

    private func create(
        _ name: String, _ core: SnapshotVolumes, description: String? = nil
    ) async throws -> SnapInfo? {
        let spec = SnapCreateReq(volume: "gv0", name: name, description: description)
        return try await route("SnapshotCreate").answer(spec, call(), core) as? SnapInfo
    }

    private func refusal(_ body: () async throws -> Void) async -> String? {
        do { try await body() } catch { return (error as? GD2Error)?.message ?? "\(error)" }
        return nil
    }

    @Test func allBricksAreCopiedWhileBarriersAreOn() async throws {
        let core = try SnapshotVolumes()
        let made = try #require(try await create("s1", core, description: "why"))
        #expect(made.volume == "gv0" && made.description == "why")
        #expect(try route("SnapshotCreate").location(made) == "/v1/snapshots/s1")
        let change = try #require(core.current.changes.first)
        let steps = change.steps.map { [$0.name.rawValue, "\($0.stage)", "h\($0.peer.low)"] }
        #expect(
            steps == [
                ["snapshot-barrier-on", "0", "h1"], ["snapshot-barrier-on", "0", "h2"],
                ["snapshot-take", "1", "h1"], ["snapshot-take", "1", "h2"],
                ["snapshot-barrier-off", "2", "h1"], ["snapshot-barrier-off", "2", "h2"],
            ])
        #expect(change.taken == ["s1"])
        #expect(SnapshotOperation(rawValue: change.operation)?.event.name == "snapshot.created")
    }

    @Test(arguments: [("zfs", 3, "zfs needs schema 4"), ("zfs", 4, nil), ("xfs", 3, nil)])
    func snapshotsOnZFSRequireUpgradedNodes(type: String, schema: Int, cause: String?) async throws
    {
        let core = try SnapshotVolumes()
        core.state.withLock { ($0.fileSystem, $0.schema, $0.poolUse) = (type, schema, 1) }
        #expect(await refusal { _ = try await create("s1", core) } == cause)
    }

    @Test func stoppedBricksNeedNoBarrier() async throws {
        let core = try SnapshotVolumes(.stopped)
        _ = try await create("s1", core)
        #expect(Set(core.current.changes[0].steps.map(\.name)) == [.takeCopies])
    }

    @Test func reportsWhetherANewVolumeSupportsSnapshots() async throws {
        let core = try SnapshotVolumes()
        func notes() async -> [String] { await PossibleCopies.describe(core.current.volume, core) }
        #expect(await notes() == ["the volume would support snapshots"])
        core.state.withLock { $0.problem = "/d/gv0 is on ext4" }
        let refusal =
            "the volume would not support snapshots: h1: /d/gv0 is on ext4; "
            + "see docs/operators/snapshots.md"
        #expect(await notes() == [refusal])
    }

    @Test func whatCannotBeTakenIsRefused() async throws {
        let core = try SnapshotVolumes(problem: "/d/gv0 is not on btrfs")
        #expect(
            await refusal { _ = try await create("s1", core) }
                == "cannot take a snapshot of volume gv0: h1: /d/gv0 is not on btrfs; "
                + "see docs/operators/snapshots.md")
        core.state.withLock { $0.problem = nil }
        for name in ["", "a b", "../x", "all", String(repeating: "n", count: 221)] {
            #expect(await refusal { _ = try await create(name, core) } != nil, "\(name)")
        }
        let text = String(repeating: "d", count: 1_025)
        #expect(await refusal { _ = try await create("s1", core, description: text) } != nil)
        _ = try await create("s1", core)
        let again = await refusal { _ = try await create("s1", core) }
        #expect(again == "snapshot s1 already exists; choose another name")
    }

    @Test func timestampSuffixMatchesGD2() {
        let date = Date(timeIntervalSince1970: 1_769_903_999)
        #expect(SnapshotCreation.suffix(date) == "_GMT_2026_01_31_23_59_59")
    }

    @Test func onlyAStoppedVolumeIsRestored() async throws {
        let core = try SnapshotVolumes()
        _ = try await create("s1", core)
        let restore = try route("SnapshotRestore")
        let started = await refusal {
            _ = try await restore.answer(SnapRestoreReq(), call("s1"), core)
        }
        #expect(started?.contains("glustercli volume stop gv0") == true)
        core.change { $0.head.state = .stopped }
        _ = try await restore.answer(SnapRestoreReq(), call("s1"), core)
        let steps = try #require(core.current.changes.last).steps
        #expect(
            steps.filter { !$0.isAfterCommit }.map(\.name) == [.exchangeBricks, .exchangeBricks])
        #expect(steps.filter(\.isAfterCommit).map(\.name) == [.dropBricks, .dropBricks])
        let operation = try #require(core.current.changes.last?.operation)
        #expect(SnapshotOperation(rawValue: operation)?.event.name == "snapshot.restored")
    }

    @Test func nodesThatHaveLeftAreNotAskedToRemoveCopies() async throws {
        let core = try SnapshotVolumes()
        _ = try await create("s1", core)
        let kept = await refusal {
            for dependent in try await SnapshotDependents().of(core.current.volume, core) {
                if case .blocks(let error) = dependent.effect(.delete) { throw error }
            }
        }
        #expect(kept?.contains("glustercli snapshot delete s1") == true)
        _ = try await route("SnapshotDelete").answer((), call("s1"), core)
        let change = try #require(core.current.changes.last)
        #expect(change.steps.map(\.peer.low) == [1] && change.released == ["s1"])
        #expect(SnapshotOperation(rawValue: change.operation)?.event.name == "snapshot.deleted")
        #expect(core.current.records.isEmpty)
        #expect(try await SnapshotDependents().of(core.current.volume, core).isEmpty)
    }

    @Test func rejectsASnapshotWhenAThinPoolIsNearlyFull() async throws {
        let core = try SnapshotVolumes()
        core.state.withLock { ($0.poolUse, $0.members) = (79.9, [1, 2]) }
        _ = try await create("s1", core)
        let name = try Snapshot.name("s1")
        let taken = try await SnapshotCatalog(core: core).snapshot(name).volume(named: name)
        #expect("\(taken.topology.bricks[1].path)" == "/dev/vg/gd2-\(taken.id)-1")
        #expect(try await SnapshotHealth.examine(core).isEmpty)

        core.state.withLock { $0.poolUse = 95 }
        let why = await refusal { _ = try await create("s2", core) }
        #expect(why?.contains("thin pool vg/pool on h1 is 95% full") == true)
        let finding = try #require(try await SnapshotHealth.examine(core).first)
        #expect(finding.code == "THIN_POOL_FILLS" && finding.isError)
        #expect(finding.why == "thin pool vg/pool on h1 is 95% full, vg/pool on h2 is 95% full")
    }

    @Test func keepsOnlyTheNewestSnapshotsWithAName() async throws {
        let core = try SnapshotVolumes()
        let old = ["day_GMT_2025_01_01_00_00_00", "day_GMT_2025_01_02_00_00_00"]
        let others = ["day", "day_GMT_x", "daily_GMT_2025_01_01_00_00_00"]
        for name in others + old { _ = try await create(name, core) }
        let spec = SnapCreateReq(volume: "gv0", name: "day", hasTimestamp: true, keep: 2)
        let plan = try #require(try route("SnapshotCreate").plan)
        let planned = try await plan(spec, call(), core)
        #expect(planned.changes.map(\.action) == [.create, .delete])
        let made = try await route("SnapshotCreate").answer(spec, call(), core) as? SnapInfo
        #expect(made != nil)
        let left = Set(core.current.records.keys)
        #expect(left.isSuperset(of: others + [old[1]]) && left.count == 5)
        #expect(left.contains(try #require(made).info.name))

        for (timed, keep) in [(false, 2), (true, 0), (true, 257)] {
            let spec = SnapCreateReq(volume: "gv0", name: "x", hasTimestamp: timed, keep: keep)
            let why = await refusal {
                _ = try await route("SnapshotCreate").answer(spec, call(), core)
            }
            #expect(why != nil && core.current.records.count == 5)
        }
    }

    @Test func keepsTheNewSnapshotAfterTheClockIsSetBack() async throws {
        let core = try SnapshotVolumes()
        let old = "day_GMT_2099_01_01_00_00_00"
        _ = try await create(old, core)
        var later = try await SnapshotCatalog(core: core).snapshot(Snapshot.name(old))
        later.takenMs += 1_000_000_000_000
        let record = try later.encoded()
        core.state.withLock { $0.records[old] = record }
        let spec = SnapCreateReq(volume: "gv0", name: "day", hasTimestamp: true, keep: 1)
        let made = try await route("SnapshotCreate").answer(spec, call(), core) as? SnapInfo
        #expect(Array(core.current.records.keys) == [try #require(made).info.name])
    }

    @Test func creationIsRejectedUntilTheRebalanceCompletes() async throws {
        let core = try SnapshotVolumes()
        core.change {
            let task = VolumeTask(id: "1", command: "start", startedMs: 0, for: $0.topology)
            $0.head.tasks = [MigrationCalls.task: task]
        }
        core.state.withLock { $0.isMigrating = true }
        let why = await refusal { _ = try await create("s1", core) }
        #expect(why?.contains("glustercli volume rebalance gv0 status") == true)
        #expect(core.current.changes.isEmpty)
        core.state.withLock { $0.isMigrating = false }
        #expect(try await create("s1", core) != nil)
    }

    @Test func creationRequiresEveryNode() async throws {
        let core = try SnapshotVolumes()
        core.state.withLock { $0.isSecondNodeDown = true }
        let why = await refusal { _ = try await create("s1", core) }
        #expect(why?.contains("h2: connection timed out") == true)
        #expect(core.current.changes.isEmpty)
    }

    @Test func aVolumeThatServesASnapshotIsRejected() async throws {
        let core = try SnapshotVolumes()
        let served = ServedSnapshot(
            name: try Snapshot.name("s0"), id: VolumeID(high: 0, low: 7),
            origin: VolumeID(high: 0, low: 8))
        core.change { $0.head.snapshot = served }
        let why = await refusal { _ = try await create("s1", core) }
        #expect(why?.contains("it is itself a snapshot (s0)") == true)
    }

    @Test func unknownSnapshotsAreRejected() async throws {
        let core = try SnapshotVolumes(.stopped)
        let activation = SnapActivateReq(force: nil)
        let bodies: [String: any Sendable] = [
            "SnapshotRestore": SnapRestoreReq(), "SnapshotActivate": activation,
            "SnapshotDeactivate": activation, "SnapshotStatus": (),
        ]
        for (name, body) in bodies {
            let why = await refusal { _ = try await route(name).answer(body, call("s9"), core) }
            #expect(why?.contains("snapshot s9 does not exist") == true, "\(name)")
        }
    }

    @Test(arguments: [
        ("snap-max-hard-limit", "0"), ("snap-max-hard-limit", "many"),
        ("snap-max-soft-limit", "0"), ("snap-max-soft-limit", "101"),
        ("auto-delete", "maybe"), ("activate-on-create", "2"), ("keep", "1"),
    ])
    func invalidSettingsAreRejected(name: String, value: String) {
        #expect(throws: GD2Error.self) { try SnapshotSettings.value(value, of: name) }
    }

    @Test(arguments: [(1, true), (2, false), (3, false)] as [(UInt64, Bool)])
    func aPeerWithTheLastCopyOfASnapshotStays(peer: UInt64, isRefused: Bool) async throws {
        // The second node of the fixture has already left the cluster.
        let core = try SnapshotVolumes()
        _ = try await create("s1", core)
        let message = await refusal {
            for dependent in try await SnapshotDependents().of(PeerID(high: 0, low: peer), core) {
                if case .blocks(let error) = dependent.effect(.replace) {
                    #expect(!error.message.contains("--force"))
                }
                if case .blocks(let error) = dependent.effect(.remove) { throw error }
            }
        }
        #expect(message?.contains("snapshot s1 cannot be read") == (isRefused ? true : nil))
    }
}
