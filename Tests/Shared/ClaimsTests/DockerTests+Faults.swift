import FoundationEssentials
import RESTAPI
import Synchronization
import Testing

@testable import Claims
@testable import DockerService

extension DockerTests {
    private static func isReported(_ name: String, by driver: VolumeDriver) async -> Bool {
        let body = Array(#"{"Name": "\#(name)"}"#.utf8)
        return await PluginProtocol(driver: driver).respond(to: "/VolumeDriver.Get", body: body)
            .status == 200
    }

    @Test func anUnreadablePoolNeverYieldsALocalVolume() async throws {
        try await Self.with(inPool: true) { site, _, host in
            let driver = try host.driver()
            host.mounts.state.withLock { $0.isReachable = false }
            #expect(await Self.isReported("data", by: driver))
            #expect(await !Self.isReported("new", by: driver))
            // Without the limits, no name can be ruled out.
            site.cluster.change { $0.volumes["pool"]?.options["features.quota"] = "off" }
            for name in ["data", "new"] { #expect(await Self.isReported(name, by: driver)) }
            #expect(await !Self.isReported(String(repeating: "a", count: 64), by: driver))
            #expect(await failure { try await host.mount() } == .unavailable)

            host.mounts.state.withLock { $0.isReachable = true }
            try await host.mount()
            #expect(await Self.isReported("new", by: driver))
            #expect(await failure { _ = try await driver.mount("new", id: "c") } == .notFound)
            #expect(await !Self.isReported("new", by: driver))
        }
    }

    @Test(arguments: [true, false]) func strictLookupsCoverAnOutageOfGD2(isStrict: Bool)
        async throws
    {
        try await Self.with(inPool: false) { site, _, host in
            site.cluster.change { $0.isReachable = false }
            let driver = try host.driver { $0.strictLookups = isStrict }
            #expect(await Self.isReported("data", by: driver) == isStrict)
        }
    }

    @Test(arguments: [true, false]) func recordsFollowOtherHosts(inPool: Bool) async throws {
        try await Self.with(inPool: inPool) { site, first, second in
            let driver = try second.driver()
            try await driver.refreshRecords()
            site.cluster.change { $0.isReachable = false }
            #expect(await Self.isReported("data", by: driver))
            #expect(await !Self.isReported("local", by: driver))
            try await second.mount()
            try await second.unmount()

            site.cluster.change { $0.isReachable = true }
            #expect(await first.remove() == nil)
            try await driver.refreshRecords()
            site.cluster.change { $0.isReachable = false }
            #expect(await !Self.isReported("data", by: driver))
        }
    }

    @Test func aClaimWithoutALimitIsReportedWhileASetIsDown() async throws {
        try await Self.with(inPool: true) { site, _, host in
            let driver = try host.driver()
            site.cluster.change { $0.limits = [:] }
            try await driver.refreshRecords()
            site.cluster.change { $0.reach["pool"] = .partial }
            try await driver.refreshRecords()
            #expect(await Self.isReported("data", by: driver))
            #expect(await failure { try await host.mount() } == .unavailable)
        }
    }

    @Test func aBriefOutageDoesNotSkipACreation() async throws {
        try await Self.with(inPool: false) { site, _, host in
            let driver = try host.driver()
            site.cluster.change { $0.failsOnce = true }
            #expect(await !Self.isReported("new", by: driver))
        }
    }

    @Test func aClonedHostNeitherIgnoresNorClearsTheOriginalsMark() async throws {
        try await Self.with(inPool: true) { site, first, clone in
            try await first.mount()
            try FileManager.default.copyItem(
                atPath: site.directory + "/h1", toPath: site.directory + "/h2")
            try clone.reboot()
            #expect(try await clone.driver().catchUp(clearsOldMarks: true))
            #expect(await clone.remove() == .refused)
        }
    }

    @Test(arguments: ["h1", "h2"]) func anOlderIDBelongsOnlyToTheHostWithItsName(name: String)
        async throws
    {
        try await Site.with { site in
            try Records<String>(in: "\(site.directory)/\(name)").set("host", "h1@old")
            let former = try DockerHost(name, site).driver().marks.former
            #expect(former.contains("h1@old") == (name == "h1"))
        }
    }

    @Test func aClaimThatLooksDeletedIsStillCheckedForMounts() async throws {
        try await Self.with(inPool: false) { site, first, second in
            try await first.mount()
            site.cluster.change { $0.volumes["docker-data"]?.metadata["claim.state"] = "deleted" }
            #expect(await second.remove() == .refused)
        }
    }

    @Test(arguments: [true, false]) func anExistingVolumeFollowsTheServersSetting(isPinned: Bool)
        async throws
    {
        try await Site.with { site in
            let host = DockerHost("h1", site)
            let options = ["volume": "pool", "servers": isPinned ? "h1" : ""]
            try await host.driver().create("data", options: options)
            let driver = try host.driver { $0.servers = ["h9"] }
            _ = try await driver.mount("data", id: "c")
            let servers = try #require(host.mounts.current.started.last).servers
            #expect(servers.contains("h9") != isPinned)
        }
    }
}
