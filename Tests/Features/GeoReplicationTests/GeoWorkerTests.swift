import Feature
import FeatureAPI
import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureModel
@testable import FeatureNode

struct GeoWorkerTests {
    private let peer = PeerID(high: 0, low: 1)

    private func directories(_ root: String) -> NodeDirectories {
        NodeDirectories(
            state: root, logs: "/log", run: "/run", gluster: "/gluster", programs: "/programs")
    }

    @Test func eachBrickHasAWorkerWhileTheSessionIsStarted() throws {
        let started = try GeoVolumes.volume([GeoVolumes.session()])
        let parts = GeoWorkers().parts(of: started, on: peer).compactMap { $0 as? GeoWorker }
        #expect(parts.map { "\($0.brick.path) \($0.set)" } == ["/d/1 1", "/d/2 2"])
        #expect(Set(parts.map(\.kind)).count == 2)
        let paused = try GeoVolumes.volume([GeoVolumes.session(.paused)])
        #expect(GeoWorkers().parts(of: paused, on: peer).isEmpty)
    }

    @Test func aWorkerIsRecognisedAndGetsItsSettings() throws {
        var session = GeoVolumes.session()
        session.options["sync-jobs"] = "7"
        session.firstStartSeconds = 100
        let volume = try GeoVolumes.volume([session])
        let worker = GeoWorker(session: session, brick: volume.topology.bricks[0], set: 1)
        let start = DaemonStart(file: "/run/x", attempt: 1, directories: directories("/state"))
        let argv = try #require(worker.program(for: volume, on: peer, start)).arguments
        #expect(argv.suffix(2) == ["-c", "/run/x"] && argv.contains("\(peer)"))
        #expect(argv[3].contains("sync-jobs = 7\n") && argv[3].hasPrefix("[vars]\n"))
        #expect(argv[3].contains("gd2-first-start = 100\n"))
        #expect(argv.contains("far2"), "another host at each attempt")
        #expect(worker.variant == "sync-jobs=7")
    }

    @Test(arguments: [("root", false), ("geo", true)])
    func onlyRootCopiesTrustedAttributes(user: String, isFiltered: Bool) throws {
        var session = GeoVolumes.session()
        session.user = user
        session.options["rsync-options"] = "--compress"
        let volume = try GeoVolumes.volume([session])
        let worker = GeoWorker(session: session, brick: volume.topology.bricks[0], set: 1)
        let start = DaemonStart(file: "/run/x", attempt: 1, directories: directories("/state"))
        let settings = try #require(worker.program(for: volume, on: peer, start)).arguments[3]
        #expect(settings.contains("--filter=-x_*") == isFiltered)
        #expect(settings.contains(" --compress\n"))
    }

    @Test func theStatusFileNameUsesPythonURLQuoting() throws {
        let volume = try GeoVolumes.volume()
        var brick = volume.topology.bricks[0]
        brick.path = try BrickPath(validating: "/d/a+b.é")
        let file = SessionFiles(volume, directories("/s")).status(of: GeoVolumes.session(), brick)
        #expect(file == "/s/geo-replication/gv0_far1_copy/brick_%2Fd%2Fa%2Bb.%C3%A9.status")
    }

    @Test func theNewestChangelogIsTheLastOneWithChanges() {
        let list = "/b/CHANGELOG.100\0/b/CHANGELOG.115\0/b/changelog.130\0"
        #expect(ChangelogIndex(list.utf8).newest(before: .max) == 115)
        #expect(ChangelogIndex("/b/changelog.130\0".utf8).newest(before: .max) == nil)
        #expect(ChangelogIndex([] as [UInt8]).newest(before: .max) == nil)
    }

    /// The brick closed a changelog at second 1000.
    @Test func detectsAWorkerThatMissedAChangelog() throws {
        try TemporaryFolder.with { root in
            let volume = try GeoVolumes.volume()
            var brick = volume.topology.bricks[0]
            brick.path = try BrickPath(validating: root + "/brick")
            let (session, files) = (GeoVolumes.session(), SessionFiles(volume, directories(root)))
            func write(_ text: String, to path: String) throws {
                try FileManager.default.createDirectory(
                    atPath: String(path[..<(path.lastIndex(of: "/") ?? path.endIndex)]),
                    withIntermediateDirectories: true)
                try Data(text.utf8).write(to: URL(filePath: path))
            }
            func misses(at second: Double) -> Bool {
                WorkerReconciler.stuckAt(
                    session, brick, files, now: Date(timeIntervalSince1970: second)) != nil
            }
            func note(_ synced: Int, _ crawl: String = "Changelog Crawl") throws {
                let text = """
                    {"worker_status": "Active", "crawl_status": "\(crawl)",
                     "last_synced": \(synced)}
                    """
                try write(text, to: files.status(of: session, brick))
            }
            try write(
                "/b/CHANGELOG.1000\0", to: "\(brick.path)/.glusterfs/changelogs/htime/HTIME.900")
            try note(985)
            #expect(misses(at: 1_020))
            #expect(!misses(at: 1_005), "it may be told yet")
            try note(985, "History Crawl")
            #expect(!misses(at: 1_020), "it reads the changelogs itself")
            try note(999)
            #expect(!misses(at: 1_020), "it has synced them")
            try note(985)
            try write("", to: files.received(of: session, brick) + "/CHANGELOG.1000")
            #expect(!misses(at: 1_020), "it works on them")
        }
    }

    @Test func restartsBackOffOnlyWithoutProgress() {
        let reconciler = WorkerReconciler()
        #expect((1...30).allSatisfy { reconciler.isDue("w", stuckAt: $0) })
        #expect(
            (1...4).map { _ in reconciler.isDue("w", stuckAt: 99) } == [true, true, false, true])
        #expect(!reconciler.isDue("w", stuckAt: nil))
    }

    @Test func freshChangelogDoesNotHideAMissedOne() {
        let list = "/b/CHANGELOG.100\0/b/CHANGELOG.115\0"
        #expect(ChangelogIndex(list.utf8).newest(before: 110) == 100)
    }

    @Test func syncIsCompleteUpToTheFirstPendingChangelog() {
        let index = ChangelogIndex(
            "/CHANGELOG.100\0/changelog.115\0/CHANGELOG.130\0/changelog.145\0".utf8)
        #expect([50, 99, 129].map { index.complete(after: $0, isIdle: true) } == [50, 115, 145])
        #expect(index.complete(after: 99, isIdle: false) == 99)
    }
}
