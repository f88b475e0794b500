import FoundationEssentials
import GlusterModel
import RESTAPI
import Synchronization
import TestTiming
import Testing

@testable import Claims
@testable import DockerService

/// A host that runs gd2-docker. The plugin restarts for each call.
final class DockerHost: Sendable {
    let mounts: FakeMounts
    let resumed = Mutex<[String]>([])
    private let site: Site
    private let name: String

    init(_ name: String, _ site: Site) {
        (self.name, self.site) = (name, site)
        mounts = FakeMounts(site.cluster, disk: site.directory + "/disk")
    }

    func driver(_ change: (inout DockerConfiguration) -> Void = { _ in }) throws -> VolumeDriver {
        var configuration = DockerConfiguration()
        let directory = "\(site.directory)/\(name)"
        (configuration.stateDirectory, configuration.mountDirectory) = (
            directory, directory + "/run"
        )
        configuration.mountWaitSeconds = 0
        change(&configuration)
        return try VolumeDriver(
            configuration, api: site.cluster, host: mounts, hostName: name, machine: name,
            resume: { volume in self.resumed.withLock { $0.append(volume) } },
            clock: ManualClock().service, log: Site.log)
    }

    func create(inPool: Bool) async throws {
        try await driver().create("data", options: inPool ? ["pool": "pool"] : [:])
    }

    func mount(_ id: String = "c") async throws { _ = try await driver().mount("data", id: id) }
    func unmount(_ id: String = "c") async throws { try await driver().unmount("data", id: id) }
    func remove() async -> ClaimError.Kind? { await failure { try await driver().remove("data") } }

    var isMounted: Bool { mounts.current.entries.contains { $0.point.hasSuffix("/volumes/data") } }

    func reboot() throws {
        mounts.state.withLock { $0 = FakeMounts.State() }
        try FileManager.default.removeItem(atPath: "\(site.directory)/\(name)/run")
    }
}

@Suite struct DockerTests {
    static func with(
        inPool: Bool, _ body: (Site, DockerHost, DockerHost) async throws -> Void
    )
        async throws
    {
        try await Site.with { site in
            let first = DockerHost("h1", site)
            try await first.create(inPool: inPool)
            try await body(site, first, DockerHost("h2", site))
        }
    }

    @Test(arguments: [true, false]) func aVolumeInUseCannotBeRemoved(inPool: Bool) async throws {
        try await Self.with(inPool: inPool) { site, first, second in
            // `docker cp` repeats the ID.
            for id in ["a", "a", "b"] { try await first.mount(id) }
            for id in ["a", "unknown", "b"] { try await first.unmount(id) }
            #expect(first.isMounted)
            #expect(await first.remove() == .refused)
            #expect(await second.remove() == .refused)
            // The refused removal does not block other mounts.
            try await second.mount()
            try await second.unmount()
            try await first.unmount("a")
            #expect(!first.isMounted)
            #expect(await second.remove() == nil)
            #expect(site.leftovers == [])
            #expect(await failure { _ = try await first.driver().get("data") } == .notFound)
        }
    }

    @Test(arguments: [true, false]) func aRenameNeverHidesAVolume(inPool: Bool) async throws {
        try await Self.with(inPool: inPool) { site, first, second in
            site.cluster.change {
                $0.rename(inPool ? "pool" : "docker-data", to: "new")
                $0.denied = ["new"]
            }
            try await first.mount()
            try await first.unmount()
            #expect(await first.remove() == .denied)
            #expect(await failure { try await second.create(inPool: false) } == .denied)
            #expect(await failure { try await second.mount() } == .denied)
            let response = await PluginProtocol(driver: try (inPool ? first : second).driver())
                .respond(to: "/VolumeDriver.Get", body: Array(#"{"Name": "data"}"#.utf8))
            #expect(response.status == 200)

            site.cluster.change { $0.denied = [] }
            #expect(try await second.driver().list() == ["data"])
            #expect(await second.remove() == nil)
            #expect(site.leftovers == (inPool ? ["new"] : []))
        }
    }

    @Test(arguments: [true, false]) func aRebootWhileGD2IsDownLosesNothing(inPool: Bool)
        async throws
    {
        try await Self.with(inPool: inPool) { site, first, second in
            try await first.mount()
            try first.reboot()
            #expect(await second.remove() == .refused)
            site.cluster.change { $0.isReachable = false }
            first.mounts.state.withLock { $0.isReachable = false }
            _ = try await first.driver().get("data")
            #expect(await failure { try await first.mount() } == .unavailable)
            #expect(try !FileManager.default.fileExists(atPath: first.driver().mountPoint("data")))
            #expect(try await !first.driver().catchUp(clearsOldMarks: false))
            #expect(first.resumed.withLock { $0 } == [])

            first.mounts.state.withLock { $0.isReachable = true }
            for _ in 0..<2 { #expect(try await first.driver().catchUp(clearsOldMarks: false)) }
            #expect(first.resumed.withLock { $0 } == ["data"])
            try await first.mount()
            try await first.unmount()
            #expect(!first.isMounted)
        }
    }

    @Test(arguments: [true, false]) func oldMarksEndByTimeOrRelease(byRelease: Bool) async throws {
        try await Self.with(inPool: true) { _, first, second in
            try await first.mount()
            try first.reboot()
            #expect(
                await failure { try await second.driver().release("data", from: "h9") } == .notFound
            )
            if byRelease {
                try await second.driver().release("data", from: "H1")
            } else {
                #expect(try await first.driver().catchUp(clearsOldMarks: true))
            }
            #expect(await second.remove() == nil)
        }
    }

    @Test(arguments: [true, false]) func aKilledRemovalIsNeverMountedHalfEmpty(inPool: Bool)
        async throws
    {
        try await Site.killingAtEveryStep { site in
            let host = DockerHost("h1", site)
            try await host.create(inPool: inPool)
            let handle = try #require(ClaimHandle(try await host.driver().get("data").handle))
            try site.write("x", to: site.path(handle) + "/file")
            return (host: host, file: site.path(handle) + "/file")
        } operation: { _, prepared in
            try await prepared.host.driver().remove("data")
        } check: { site, prepared in
            if await failure({ try await prepared.host.mount() }) == nil {
                #expect(site.read(prepared.file) == "x")
                try await prepared.host.unmount()
            }
            #expect(await prepared.host.remove() == nil)
            #expect(site.read(prepared.file) == nil || !inPool)
            #expect(site.cluster.current.volumes.count == 1 && site.cluster.current.limits.isEmpty)
        }
    }

    @Test func aKilledMountLeavesNoMark() async throws {
        try await Site.killingAtEveryStep { site in
            let host = DockerHost("h1", site)
            try await host.create(inPool: false)
            return host
        } operation: { _, host in
            try await host.mount()
            try await host.unmount()
        } check: { site, host in
            let driver = try host.driver()
            for _ in 0..<2 { #expect(await driver.catchUp(clearsOldMarks: false)) }
            #expect(!host.isMounted)
            #expect(await DockerHost("h2", site).remove() == nil)
        }
    }

    @Test func anExistingVolumeIsOnlyForgotten() async throws {
        try await Site.with { site in
            let host = DockerHost("h1", site)
            #expect(
                await failure {
                    try await host.driver().create("data", options: ["volume": "pool/no"])
                }
                    == .notFound)
            try await host.driver().create("data", options: ["volume": "pool"])
            #expect(try await host.driver().list() == ["data"])
            #expect(await host.remove() == nil)
            #expect(try await host.driver().list() == [])
            #expect(site.cluster.current.volumes["pool"]?.state == .started)
        }
    }

    @Test func theProtocolReportsErrorsByStatusAndUndoesLostMounts() async throws {
        try await Self.with(inPool: true) { _, host, _ in
            let plugin = PluginProtocol(driver: try host.driver())
            func call(_ verb: String, _ json: String) async -> PluginProtocol.Response {
                await plugin.respond(to: "/VolumeDriver." + verb, body: json.bytes)
            }
            for json in ["", "[]", #"{"Name": "../x"}"#, #"{"Name": "a b"}"#] {
                #expect(await call("Mount", json).status == 400)
            }
            #expect(await call("Get", #"{"Name": "other"}"#).status == 500)
            #expect(await call("Path", #"{"Name": "data"}"#).body["Mountpoint"] == .string(""))
            let mounted = await call("Mount", #"{"Name": "data", "ID": "c", "Opts": null}"#)
            #expect(mounted.status == 200 && host.isMounted)
            await mounted.undo?()
            #expect(!host.isMounted)
        }
    }

    @Test func optionsReplaceDefaults() throws {
        let defaults = ["size": "2G", "pool": "p"]
        #expect(
            try VolumeSpec(["Replica": "2"], defaults: defaults)
                == .claim(SizeRange(least: 2 << 30), ClaimParameters(["replica": "2"])))
        #expect(
            try VolumeSpec(["size": "1.5 gib"], defaults: defaults)
                == .claim(SizeRange(least: 3 << 29), ClaimParameters(["pool": "p"])))
        for typed in [["size": "10"], ["volume": "a", "size": "1G"], ["volume": "volume:a:b"]] {
            #expect(throws: ClaimError.self) { try VolumeSpec(typed, defaults: [:]) }
        }
    }
}
