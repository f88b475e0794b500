import FoundationEssentials
import Synchronization
import TestTiming
import Testing

@testable import Claims

@Suite struct MounterTests {
    private static func source(_ site: Site, _ name: String) async throws -> MountSource {
        MountSource(try await site.create(name, inPool: true).handle, servers: ["h1", "h2"])
    }

    /// Unmounts the pool that creating a claim has left mounted.
    private static func settle(_ site: Site) async throws {
        #expect(try await site.mounter().repair(checksAll: true))
    }

    @Test func claimsOfAPoolShareAClientAcrossRestarts() async throws {
        try await Site.with { site in
            let sources = [try await Self.source(site, "a"), try await Self.source(site, "b")]
            let targets = [site.directory + "/a", site.directory + "/b"]
            for (source, target) in zip(sources, targets) {
                for _ in 0..<2 { try await site.mounter().publish(source, at: target, flags: []) }
            }
            try await Self.settle(site)
            #expect(
                site.host.current.entries.map(\.root) == ["/", "/"] + sources.map { "/" + $0.path })
            for (source, flags) in zip(sources.reversed(), [[], ["ro"]] as [Set<String>]) {
                #expect(
                    await failure {
                        try await site.mounter().publish(source, at: targets[0], flags: flags)
                    }
                        == .exists)
            }
            try await site.mounter().unpublish(targets[0])
            #expect(site.host.current.running.count == 1)
            try await site.mounter().unpublish(targets[1])
            #expect(site.host.current.entries == [])
        }
    }

    @Test func staleBindMountsAreReplacedAfterALookup() async throws {
        try await Site.with { site in
            let sources = [try await Self.source(site, "a"), try await Self.source(site, "b")]
            let targets = [site.directory + "/a", site.directory + "/b"]
            let mounter = try site.mounter()
            for (source, target) in zip(sources, targets) {
                try await mounter.publish(source, at: target, flags: ["ro"])
            }
            #expect(await mounter.repair(checksAll: true))
            let before = site.host.current.entries
            site.host.state.withLock { $0.stale = Set(targets) }

            try await mounter.checkPublishable(sources[0], at: targets[0])
            #expect(site.host.current.stale == [targets[1]])
            #expect(await mounter.repair(checksAll: false))
            #expect(site.host.current.stale == [])
            #expect(site.host.current.entries == before)
        }
    }

    @Test func aKillAtAnyStepLeavesNoMountBehind() async throws {
        try await Site.killingAtEveryStep { site in
            try await Self.source(site, "a")
        } operation: { site, source in
            try await site.mounter().publish(source, at: site.directory + "/a", flags: [])
            try await site.mounter().unpublish(site.directory + "/a")
        } check: { site, _ in
            try await site.mounter().unpublish(site.directory + "/a")
            try await Self.settle(site)
            #expect(site.host.current.entries == [])
            let files = try FileManager.default.contentsOfDirectory(
                atPath: site.directory + "/clients")
            #expect(files == [])
        }
    }

    @Test func aDeadMountIsReportedAndReplacedOnceTheVolumeIsBack() async throws {
        try await Site.with { site in
            let (source, target) = (try await Self.source(site, "a"), site.directory + "/a")
            let mounter = try site.mounter()
            try await mounter.publish(source, at: target, flags: ["ro"])
            site.host.killClients()
            #expect(await failure { _ = try await mounter.usage(at: target) } == .unavailable)
            site.host.state.withLock { $0.isReachable = false }
            #expect(await !mounter.repair(checksAll: false))
            // An empty directory would be worse than the dead mount.
            #expect(site.host.current.entries.contains { $0.point == target })
            site.host.state.withLock { $0.isReachable = true }
            #expect(await mounter.repair(checksAll: false))
            #expect(try await mounter.usage(at: target).bytes.total > 0)
            #expect(site.host.current.entries.map(\.flags) == [[], [], ["ro"]])
        }
    }

    @Test(arguments: [true, false])
    func aClientThatUnmountsItselfIsReplacedAndKeepsItsLog(isFromOlderVersion: Bool) async throws {
        try await Site.with { site in
            let (source, target) = (try await Self.source(site, "a"), site.directory + "/a")
            let mounter = try site.mounter()
            try await mounter.publish(source, at: target, flags: [])
            let client = try #require(try mounter.clients.all(key: source.clientKey).first)
            if isFromOlderVersion {
                try site.host.unmount(client.anchor)
                try await Self.settle(site)
            }
            try site.write("cause", to: client.logFile)
            try site.host.unmount(client.point)
            #expect(await mounter.repair(checksAll: false))
            #expect(try await mounter.usage(at: target).bytes.total > 0)
            #expect(site.read(client.logFile) == "cause")
        }
    }

    @Test func aVolumeIsUnknownOnlyIfMostServersAgree() {
        let source = MountSource(.volume(name: "a", id: "1"), servers: ["h1", "h2", "h3"])
        let cases: [[Bool]] = [[], [true], [true, false, true], [true, true]]
        for responses in cases {
            let failures = responses.map { StartFailure(cause: "", isUnknownVolume: $0) }
            let error = StartFailure.error(failures, mounting: source)
            let expected = responses == [true, true]
            #expect(error.isUnknownToServers == expected)
            #expect(error.kind == .unavailable)
        }
    }

    @Test(arguments: [true, false]) func aClaimIsPublishedOnlyWithAllSets(isDown: Bool) async throws
    {
        try await Site.with { site in
            let (source, target) = (try await Self.source(site, "a"), site.directory + "/a")
            site.cluster.change { $0.reach["pool"] = isDown ? .partial : .half }
            let kind = await failure {
                try await site.mounter().publish(source, at: target, flags: [])
            }
            let expected: ClaimError.Kind? = isDown ? .unavailable : nil
            #expect(kind == expected)
        }
    }

    @Test(arguments: [0, 1], [true, false])
    func anEmptyClaimNeedsAMajority(secondBrick: Int, hasFile: Bool) async throws {
        try await Site.with { site in
            let (source, target) = (try await Self.source(site, "a"), site.directory + "/a")
            let root = site.path(.existing(volume: "pool", path: ""))
            let set = root + ".meta/graphs/active/pool-replicate-0"
            try FileManager.default.createDirectory(atPath: set, withIntermediateDirectories: true)
            try site.write("child_up[0] = 1\nchild_up[1] = \(secondBrick)\n", to: set + "/private")
            if hasFile { try site.write("x", to: "\(root)\(source.path)/file") }
            let kind = await failure {
                try await site.mounter().publish(source, at: target, flags: [])
            }
            let expected: ClaimError.Kind? = hasFile || secondBrick == 1 ? nil : .unavailable
            #expect(kind == expected)
        }
    }

    @Test func aRecreatedPoolGetsOneNewClient() async throws {
        try await Site.with { site in
            let (source, mounter) = (try await Self.source(site, "a"), try site.mounter())
            let targets: [String] = ["a", "b", "c"].map { "\(site.directory)/\($0)" }
            try await Self.settle(site)
            try await mounter.publish(source, at: targets[0], flags: [])
            let old = try #require(try mounter.clients.all(key: source.clientKey).first)
            let deleted = site.directory + "/deleted"
            site.host.state.withLock { $0.running[old.point] = deleted }
            for target in targets { try await mounter.publish(source, at: target, flags: []) }
            #expect(site.host.current.running.count == 2)
            let kind = await failure { try await mounter.checkPublishable(source, at: targets[0]) }
            #expect(kind == .unavailable)
            for target in targets { try await mounter.unpublish(target) }
            #expect(site.host.current.entries == [])
        }
    }

    @Test func aSetThatReturnsInvalidatesAListing() async throws {
        try await Site.with { site in
            let source = try await Self.source(site, "a")
            let dht = site.path(.existing(volume: "pool", path: ".meta/graphs/active/pool-dht"))
            try FileManager.default.createDirectory(atPath: dht, withIntermediateDirectories: true)
            try site.write("gen = 2\n", to: dht + "/private")
            let root = MountSource(.existing(volume: "pool", path: ""), servers: source.servers)
            let kind = await failure {
                try await site.mounter().withAllSets(of: root) {
                    try site.write("gen = 3\n", to: dht + "/private")
                }
            }
            #expect(kind == .unavailable)
        }
    }

    @Test func logsAreBounded() async throws {
        try await Site.with { site in
            let (source, mounter) = (try await Self.source(site, "a"), try site.mounter())
            try await mounter.publish(source, at: site.directory + "/a", flags: [])
            let log = try #require(try mounter.clients.all(key: source.clientKey).first).logFile
            try site.write(String(repeating: "x", count: Limits.logBytes) + "end", to: log)
            let old = (0...Limits.deadLogs).map { "\(site.directory)/clients/old\($0).log" }
            for path in old { try site.write("x", to: path) }
            try await Self.settle(site)
            let text = try #require(site.read(log))
            #expect(text.utf8.count == Limits.logTailBytes && text.hasSuffix("end"))
            #expect(old.compactMap { site.read($0) }.count == Limits.deadLogs)
        }
    }

    @Test(arguments: [true, false]) func unpublishingWaitsOnlyForShards(isSharded: Bool)
        async throws
    {
        try await Site.with { site in
            let handle = ClaimHandle.existing(volume: "pool", path: "")
            for name in ["pool-disperse-0", isSharded ? "pool-shard" : "top"] {
                try FileManager.default.createDirectory(
                    atPath: site.path(handle) + ".meta/graphs/active/" + name,
                    withIntermediateDirectories: true)
            }
            let clock = ManualClock(skipping: [Limits.flushTime])
            let mounter = try Mounter(
                host: site.host, directory: site.directory + "/clients", clock: clock.service,
                log: Site.log)
            let target = site.directory + "/a"
            try await mounter.publish(MountSource(handle, servers: ["h1"]), at: target, flags: [])
            try await mounter.unpublish(target)
            #expect(clock.now == (isSharded ? Limits.flushTime : Duration.zero))
        }
    }

    @Test func offlineBricksDoNotEndAClient() async throws {
        try await Site.with { site in
            let (source, target) = (try await Self.source(site, "a"), site.directory + "/a")
            try await site.mounter().publish(source, at: target, flags: [])
            try await Self.settle(site)
            let before = site.host.current.entries
            site.host.state.withLock { $0.isReachable = false }
            try await Self.settle(site)
            try await site.mounter().publish(source, at: target, flags: [])
            #expect(site.host.current.entries == before)
        }
    }

    @Test func linksAreNotMountedAndLocalFilesAreNotRemoved() async throws {
        try await Site.with { site in
            var source = try await Self.source(site, "a")
            let link = site.path(.existing(volume: "pool", path: "link"))
            try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: "claims")
            source.path = "link"
            let target = site.directory + "/a"
            #expect(
                await failure { try await site.mounter().publish(source, at: target, flags: []) }
                    != nil)
            try FileManager.default.createDirectory(
                atPath: target, withIntermediateDirectories: false)
            try site.write("x", to: target + "/file")
            #expect(await failure { try await site.mounter().unpublish(target) } != nil)
            #expect(site.read(target + "/file") == "x")
        }
    }

    @Test func aClientNamesEveryServer() {
        let source = MountSource(.existing(volume: "gv0", path: "a"), servers: ["h1", "h2", "h1"])
        let client = MountClient(source: source, point: "/m", logFile: "/l")
        #expect(
            ClientCommand.arguments(client, first: "h2").suffix(4) == [
                "--volfile-id=gv0", "--volfile-server=h2", "--volfile-server=h1", "/m",
            ])
    }
}
