import FoundationEssentials
import RESTAPI
import Synchronization
import TestTiming
import Testing

@testable import Claims

extension Site {
    /// Creates the claim `a` with one file.
    fileprivate func filled() async throws -> ClaimHandle {
        let handle = try await create("a", inPool: true).handle
        try write("x", to: path(handle) + "/file")
        return handle
    }

    fileprivate func lose(_ link: String, of handle: ClaimHandle) throws {
        let entry = path(handle).dropLast("data".count)
        try FileManager.default.removeItem(atPath: "\(entry)\(link)")
    }

    @discardableResult
    fileprivate func trash(_ arguments: String...) async throws -> [String] {
        var lines: [String] = []
        let command = try #require(TrashCommand.parse(arguments))
        try await command.run(with: provisioner()) { lines.append($0) }
        return lines
    }

    fileprivate func trashCount() async throws -> Int { try await trash("list").count - 1 }

    fileprivate func file(of name: String) async throws -> String? {
        guard let claim = try await provisioner().claim(named: name), claim.phase == .ready else {
            return nil
        }
        return read(path(claim.handle) + "/file")
    }
}

@Suite struct PoolTests {
    @Test func everySetNeedsItsReplicas() {
        func reach(_ counts: [Int], of replicas: Int) -> PoolReach {
            let sets = counts.map { count in
                let bricks = String(repeating: " <POSIX(/b):h:/b/>", count: count)
                return "(<REPLICATE:r>\(bricks))"
            }
            return PoolReach.of(pathInfo: sets.joined(separator: " "), sets: 2, replicas: replicas)
        }
        #expect(reach([3, 2], of: 3) == .majority)
        #expect(reach([3, 1], of: 3) == .partial)
        #expect(reach([3], of: 3) == .partial)
        #expect(reach([1, 2], of: 2) == .half)
    }

    @Test(arguments: ["live", "mark", "size"], [true, false])
    func aHiddenLinkIsNoDeletion(link: String, isHalf: Bool) async throws {
        try await Site.with { site in
            let (handle, provisioner) = (try await site.filled(), try site.provisioner())
            try site.lose(link, of: handle)
            site.cluster.change { $0.reach["pool"] = isHalf ? .half : .partial }
            #expect(await failure { _ = try await provisioner.ready(handle) } == .unavailable)
            #expect(await failure { try await provisioner.delete(handle) } == .unavailable)
            #expect(
                await failure { _ = try await provisioner.claim(named: "a", last: handle) }
                    == .unavailable)
            site.cluster.change { $0.reach = [:] }
            _ = try? await site.create("a", inPool: true)
            #expect(site.read(site.path(handle) + "/file") == "x")
        }
    }

    @Test func aReplicaThatMayBeStaleIsNotCopied() async throws {
        try await Site.with { site in
            let (handle, provisioner) = (try await site.filled(), try site.provisioner())
            site.cluster.change { $0.reach["pool"] = .half }
            #expect(
                await failure { _ = try await provisioner.createSnapshot("s", of: handle) }
                    == .unavailable)
            site.cluster.change { $0.reach = [:] }
            _ = try await provisioner.createSnapshot("s", of: handle)
        }
    }

    @Test func aClaimFromABackupIsDeletedAgain() async throws {
        try await Site.with { site in
            let (handle, provisioner) = (try await site.filled(), try site.provisioner())
            let (data, files) = (site.path(handle), FileManager.default)
            let mark = "\(data.dropLast("data".count))mark"
            let text = try files.destinationOfSymbolicLink(atPath: mark)
            try await provisioner.delete(handle)
            try files.createDirectory(atPath: data, withIntermediateDirectories: true)
            try files.createSymbolicLink(atPath: mark, withDestinationPath: text)
            try site.write("restored", to: data + "/file")
            try await provisioner.delete(handle)
            #expect(try await site.trashCount() == 2)
            try await site.trash("restore", "\(handle)")
            #expect(try await site.file(of: "a") == "restored")
        }
    }

    @Test func aMigrationHoldsOnlyListingsAndCopies() async throws {
        try await Site.with { site in
            let node = RebalanceNode(peerID: "", name: "h1", status: RebalanceStatus.running)
            let status = RebalanceStatus(volume: "pool", id: "1", command: "start", nodes: [node])
            site.cluster.change { $0.migration = status }
            let (handle, provisioner) = (try await site.filled(), try site.provisioner())
            #expect(await failure { _ = try await provisioner.claims() } == .unavailable)
            #expect(
                await failure { _ = try await provisioner.createSnapshot("s", of: handle) }
                    == .unavailable)
        }
    }

    @Test func emptyingTheTrashDuringAMigrationPurgesButFails() async throws {
        try await Site.with { site in
            let handle = try await site.filled()
            try await site.provisioner().delete(handle)
            #expect(try await site.trashCount() == 1)
            let node = RebalanceNode(peerID: "", name: "h1", status: RebalanceStatus.running)
            let status = RebalanceStatus(volume: "pool", id: "1", command: "start", nodes: [node])
            site.cluster.change { $0.migration = status }
            #expect(await failure { try await site.trash("empty", "pool") } == .unavailable)
            site.cluster.change { $0.migration = nil }
            #expect(try await site.trashCount() == 0)
        }
    }

    @Test(arguments: ["driver", "other"]) func aStoppedPoolSparesOthers(user: String) async throws {
        try await Site.with { site in
            let (handle, provisioner) = (try await site.filled(), try site.provisioner())
            try site.cluster.addStarted("archive")
            let parameters = try ClaimParameters(["pool": "archive"])
            _ = try await site.provisioner(owner: user).create(
                ClaimRequest(name: "b", size: SizeRange(least: 1), parameters: parameters))
            site.cluster.change {
                // The pool is from an older plugin.
                $0.volumes["archive"]?.metadata = ["claim.pool": "archive"]
            }
            await provisioner.pools.sweepAll()
            site.cluster.change { $0.volumes["archive"]?.state = .stopped }
            let expected: ClaimError.Kind? = user == "driver" ? .unavailable : nil
            #expect(await failure { _ = try await provisioner.claim(named: "b") } == expected)
            #expect(await failure { _ = try await provisioner.claims() } == expected)
            #expect(try await site.file(of: "a") == "x")
            let twin = await failure {
                try await provisioner.requireNoClaim(named: "b", outside: "pool")
            }
            #expect(twin == expected)
            try await provisioner.requireNoClaim(named: "c", outside: "pool")
            try await provisioner.delete(handle)
        }
    }

    @Test(.timeLimit(.minutes(5))) func aHungPoolDoesNotHoldUpOtherNames() async throws {
        try await Site.with { site in
            _ = try await site.filled()
            site.host.killClients()
            site.host.state.withLock { $0.hangs = true }
            let provisioner = Provisioner(
                api: site.cluster, mounter: try site.mounter(),
                owner: ClaimOwner(name: "driver", prefix: "k-"), servers: [],
                clock: ManualClock(skipping: [Limits.skimTime]).service)
            #expect(try await provisioner.claim(named: "new") == nil)
            site.host.state.withLock { $0.hangs = false }
            #expect(try await provisioner.claim(named: "a") != nil)
        }
    }

    @Test(arguments: [true, false]) func namesAreUniqueAcrossKinds(inPool: Bool) async throws {
        try await Site.with { site in
            let provisioner = try site.provisioner()
            let first = try await site.create("a", inPool: inPool).handle
            let second = try await site.create("b", inPool: !inPool).handle
            _ = try await provisioner.createSnapshot("s", of: first)
            try await provisioner.requireNoSnapshot(named: "s", awayFrom: first)
            let kinds = [
                await failure {
                    try await provisioner.requireNoClaim(named: "a", outside: inPool ? nil : "pool")
                },
                await failure {
                    try await provisioner.requireNoSnapshot(named: "s", awayFrom: second)
                },
            ]
            #expect(kinds == [.exists, .exists])
        }
    }

    @Test func killsDuringDeletionAndRestoreLoseNothing() async throws {
        try await Site.killingAtEveryStep { site in
            try await site.filled()
        } operation: { site, handle in
            try await site.provisioner().delete(handle)
            try await site.trash("restore", "\(handle)")
        } check: { site, handle in
            try await site.provisioner().delete(handle)
            _ = try? await site.trash("restore", "\(handle)")
            #expect(try await site.file(of: "a") == "x")
            #expect(Array(site.cluster.current.limits.values) == [400 * Site.mebibyte])
        }
    }

    @Test func aHalfDeletedClaimIsRestoredBesideItsSuccessor() async throws {
        try await Site.with { site in
            let handle = try await site.filled()
            try site.lose("live", of: handle)
            try await site.provisioner().delete(handle)
            try await site.create("a", inPool: true)
            #expect(await failure { try await site.trash("restore", "\(handle)") } == .exists)
            try await site.trash("restore", "\(handle)", "b")
            #expect(try await site.file(of: "b") == "x")
        }
    }

    @Test(arguments: ["time", "space", "command"]) func theTrashIsPurged(by cause: String)
        async throws
    {
        try await Site.with { site in
            let clock = ManualClock()
            let provisioner = Provisioner(
                api: site.cluster, mounter: try site.mounter(),
                owner: ClaimOwner(name: "driver", prefix: "k-"), servers: [], clock: clock.service)
            site.cluster.change { $0.volumes["pool"]?.metadata["claim.trash-hours"] = "48" }
            try await provisioner.delete(site.filled())
            clock.advance(by: .seconds(47 * 3_600))
            await provisioner.pools.sweepAll()
            #expect(try await site.trashCount() == 1)
            switch cause {
            case "time":
                clock.advance(by: .seconds(3_600))
                await provisioner.pools.sweepAll()
            case "space":
                site.cluster.change { $0.isNearlyFull = true }
                try await provisioner.delete(site.filled())
            default: try await site.trash("empty", "pool")
            }
            #expect(try await site.trashCount() == 0)
        }
    }
}
