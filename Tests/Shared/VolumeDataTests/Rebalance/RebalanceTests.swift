import Feature
import GD2Error
import Glibc
import GlusterModel
import RESTAPI
import Synchronization
import TemporaryFolder
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

@Suite struct RebalanceTests {
    @Test func aNewTaskHasItsOwnCommitHash() {
        let one = VolumeTask(
            id: "a", command: "start", startedMs: 1_700_000_000_000,
            for: Topology(layout: .distribute, bricks: []))
        var other = one
        other.startedMs += 1_000
        #expect(RebalanceDaemon.commitHash(one) != RebalanceDaemon.commitHash(other))
        #expect(RebalanceDaemon.commitHash(one) == RebalanceDaemon.commitHash(one))
        #expect(RebalanceDaemon.commitHash(nil) != 0)
    }

    @Test(arguments: [(nil, "rebalance"), ([1], "shrink")] as [([Int]?, String)])
    func theStartAndStopOfATaskAreEvents(leaving: [Int]?, work: String) async throws {
        let (core, call) = (try HealVolumes(), RouteCall(caller: "test", parameters: [:]))
        var volume = core.volume
        var task = VolumeTask(id: "a", command: "start", startedMs: 0, for: volume.topology)
        task.leaving = leaving
        try await RebalanceRoutes.setTask(task, of: volume, call, core)
        volume.head.tasks = [RebalanceDaemon.kind: task]
        try await RebalanceRoutes.stop(task, of: volume, call, core)
        #expect(
            core.taskEvents.withLock(\.self) == [
                "volume.\(work).started", "volume.\(work).stopped",
            ])
    }

    @Test(
        arguments: [
            ("1", "in progress"), ("2", "stopped"), ("3", "completed"), ("4", "failed"),
            ("7", "completed"), ("", "in progress"),
        ])
    func stateNamesMatchGluster(status: String, text: String) {
        let node = RebalanceReport(["status": status, "files": "3", "size": "-1"])
            .node("1", named: "h1")
        #expect(node.status == text && node.files == "3" && node.size == "0")
    }

    /// Files are also found in a directory whose name is not UTF-8. GlusterFS's own files don't
    /// count.
    @Test func findsFilesLeftOnABrick() throws {
        let end = ContinuousClock.now + .seconds(600)
        try TemporaryFolder.with { directory in
            let brick = try BrickPath(validating: directory)
            for path in [".glusterfs", ".glusterfs/00", "empty"] {
                #expect(mkdir("\(directory)/\(path)", 0o755) == 0)
            }
            #expect(close(creat("\(directory)/.glusterfs/00/own", 0o644)) == 0)
            #expect(try LeftFiles(on: brick, until: end).first == nil)
            let latin =
                Array("\(directory)/d".utf8.map { CChar(truncatingIfNeeded: $0) }) + [
                    CChar(truncatingIfNeeded: 0xfc)
                ]
            #expect(mkdir(latin + [0], 0o755) == 0)
            #expect(close(creat(latin + [47, 102, 0], 0o644)) == 0)
            #expect(try LeftFiles(on: brick, until: end).first == "/d\u{FFFD}/f")
            let late = try LeftFiles(on: brick, until: ContinuousClock.now - .seconds(1))
            #expect(late.first == nil && !late.isComplete)
        }
    }

    @Test(arguments: [
        (".glusterfs-backup", true), (".glusterfs2", true), (".glusterfs-anonymous-inode-x", true),
        (".glusterfs", false),
        (".glusterfs-anonymous-inode-0a1b2c3d-0000-4000-8000-000000000001", false),
    ])
    func onlyTheDirectoriesOfGlusterFSAreSkipped(name: String, isFound: Bool) throws {
        try TemporaryFolder.with { directory in
            #expect(mkdir("\(directory)/\(name)", 0o755) == 0)
            #expect(close(creat("\(directory)/\(name)/file", 0o644)) == 0)
            mkdir("\(directory)/.glusterfs", 0o755)
            let left = try LeftFiles(
                on: BrickPath(validating: directory), until: ContinuousClock.now + .seconds(600))
            #expect(left.first == (isFound ? "/\(name)/file" : nil))
        }
    }

    /// A run that moved files may have missed some. After a run that moved none, a retry is
    /// useless.
    @Test(arguments: [(3, [0], true), (0, [0], false), (3, [1], false), (3, nil, false)])
    func migrationRepeatsWhileItMakesProgress(
        moved: Int, leaving: [Int]?, isRepeated: Bool
    ) async throws {
        try await TemporaryFolder.with { directory in
            let peer = PeerID(high: 0, low: 1)
            let bricks = try ["full", "empty"].enumerated().map { index, name in
                #expect(mkdir("\(directory)/\(name)", 0o755) == 0)
                #expect(mkdir("\(directory)/\(name)/.glusterfs", 0o755) == 0)
                return Brick(
                    id: BrickID(high: 0, low: UInt64(index)), peer: peer,
                    path: try BrickPath(validating: "\(directory)/\(name)"), index: index)
            }
            #expect(close(creat("\(directory)/full/file", 0o644)) == 0)
            let topology = Topology(layout: .distribute, bricks: bricks)
            var task = VolumeTask(id: "a", command: "", startedMs: 0, for: topology)
            task.leaving = leaving
            var head = VolumeHead(
                id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
                state: .started, generation: 1, bricksCount: 2, digest: "")
            head.tasks = [RebalanceDaemon.kind: task]
            let volume = Volume(head: head, topology: topology, options: [:])
            let report = RebalanceReport(["status": "3", "files": "\(moved)"])
            #expect(
                await RebalanceHandlers.mustRepeat(volume, report, on: peer) == isRepeated)
        }
    }

    /// The brick's disk may be unmounted.
    @Test(arguments: ["/none", ""]) func aBrickThatCannotBeReadIsNotEmpty(name: String) throws {
        try TemporaryFolder.with { directory in
            let brick = try BrickPath(validating: directory + name)
            #expect(throws: GD2Error.self) {
                try LeftFiles(on: brick, until: ContinuousClock.now + .seconds(600))
            }
        }
    }

    @Test(
        arguments: [(nil, "on", true), ("on", nil, true), ("on", "on", false), (nil, "off", false)]
            as [(String?, String?, Bool)])
    func onlyAChangeOfParallelReaddirRenamesSubvolumes(old: String?, new: String?, renames: Bool) {
        let options = { (value: String?) in
            value.map { ["performance.parallel-readdir": $0] } ?? [:]
        }
        #expect(RebalanceRoutes.renamesSubvolumes(from: options(old), to: options(new)) == renames)
    }
}
