import BrickFormat
import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

struct QuotaRoutesTests {
    private func call(
        _ name: String, _ core: QuotaVolumes, _ body: QuotaLimitReq? = nil,
        query: [String: String] = [:]
    ) async throws -> any Sendable {
        let route = try #require(
            (QuotaRoutes.all + LimitRoutes.all).first { $0.description.name == name })
        let call = RouteCall(caller: "root", parameters: ["volume": "gv0"], query: query)
        return try await route.answer(body.map { $0 as any Sendable } ?? (), call, core)
    }

    @Test func removedLimitsAreReported() async throws {
        let core = try QuotaVolumes()
        for route in ["QuotaRemove", "QuotaDisable"] {
            _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1KB"))
            _ = try await call(route, core, query: ["path": "/home"])
        }
        #expect(core.current.lost == ["quota/gv0:/home", "quota-limits/gv0"])
    }

    @Test func aRestoredVolumeGetsItsLimitsFromTheBricks() async throws {
        let core = try QuotaVolumes(options: [:])
        _ = try await call("QuotaEnable", core)
        _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1KB"))
        var volume = core.current.volume
        _ = try await LimitRecovery.request(for: &volume, core)
        core.state.withLock { [volume] in $0.volume = volume }
        core.state.withLock { $0.records = [:] }
        await #expect(throws: GD2Error.self) { try await call("QuotaList", core) }
        try await LimitRecovery.recover(volume, core)
        #expect(try core.limits("id-home")?.size?.hard == 1_024)
        _ = try await call("QuotaList", core)
    }

    @Test func eachTimeItIsEnabledItCountsAnew() async throws {
        let core = try QuotaVolumes(options: [:])
        _ = try await call("QuotaEnable", core)
        #expect(core.current.volume.quotaVersion == 1)
        #expect(core.current.volume.options["features.quota-deem-statfs"] == "on")
        await #expect(throws: GD2Error.self) { try await call("QuotaEnable", core) }
        _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1KB"))
        _ = try await call("QuotaDisable", core)
        #expect(core.current.records.isEmpty)
        #expect(core.current.volume.options["features.quota"] == "off")
        #expect(core.current.volume.options["features.quota-deem-statfs"] == nil)
        // Simulate a record left behind by an interrupted disable.
        try core.keep(QuotaLimits(path: "/home"), "id-home")
        _ = try await call("QuotaEnable", core)
        #expect(core.current.volume.quotaVersion == 2 && core.current.records.isEmpty)
    }

    @Test(arguments: ["QuotaList", "QuotaDisable", "QuotaRemove"])
    func itHasToBeEnabled(name: String) async throws {
        let core = try QuotaVolumes(options: [:])
        let error = await #expect(throws: GD2Error.self) { try await call(name, core) }
        #expect(error?.message.contains("glustercli quota enable gv0") == true)
    }

    @Test func thePlanOfDisableNamesEachLimit() async throws {
        let core = try QuotaVolumes()
        _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1KB"))
        let route = QuotaRoutes.all.first { $0.description.name == "QuotaDisable" }
        let request = RouteCall(caller: "root", parameters: ["volume": "gv0"])
        let plan = try await route?.plan?((), request, core)
        let lost = plan?.losses.map(\.object)
        #expect(lost == ["quota/gv0:/home"])
    }

    @Test func limitsAreStoredAndApplied() async throws {
        let core = try QuotaVolumes()
        let size = QuotaLimitReq(path: "/home/", size: "1 kb", softPercent: "60%")
        _ = try await call("QuotaLimit", core, size)
        _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", objects: 7))
        var wanted = QuotaLimits(path: "/home")
        wanted.size = QuotaLimits.Limit(hard: 1_024, softPercent: 60)
        wanted.objects = QuotaLimits.Limit(hard: 7)
        #expect(try core.limits("id-home") == wanted)
        #expect(core.current.applied["id-home"] == wanted)
        // A new hard limit keeps the soft limit percentage.
        _ = try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "2KB"))
        #expect(try core.limits("id-home")?.size?.softPercent == 60)

        let list = try #require(try await call("QuotaList", core) as? [DirectoryUsage])
        #expect(list.map(\.path) == ["/new"])
        #expect(list[0].sizeLimit?.available == .some(1_148))
        #expect(list[0].objectLimit?.isExceeded == true)

        _ = try await call("QuotaRemove", core, query: ["path": "/home", "type": "size"])
        #expect(try core.limits("id-home")?.size == nil)
        _ = try await call("QuotaRemove", core, query: ["path": "/home"])
        #expect(core.current.records.isEmpty)
        #expect(core.current.applied["id-home"]?.isEmpty == true)
    }

    @Test func aLimitThatFailsLeavesTheOldOne() async throws {
        let core = try QuotaVolumes(problem: "no space")
        var old = QuotaLimits(path: "/home")
        old.objects = QuotaLimits.Limit(hard: 1)
        try core.keep(old, "id-home")
        let error = await #expect(throws: GD2Error.self) {
            try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1GB"))
        }
        #expect(error?.message.contains("no space") == true)
        #expect(try core.limits("id-home") == old)
        core.state.withLock { $0.records = [:] }
        await #expect(throws: GD2Error.self) {
            try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", size: "1GB"))
        }
        // The limit is removed from any bricks that may have received it.
        #expect(try core.limits("id-home")?.isEmpty == true)
    }

    /// The nodes continue the removal.
    @Test func aFailedRemovalStaysPending() async throws {
        let core = try QuotaVolumes(problem: "no space")
        var limits = QuotaLimits(path: "/home")
        limits.size = QuotaLimits.Limit(hard: 1)
        try core.keep(limits, "id-home")
        await #expect(throws: GD2Error.self) {
            try await call("QuotaRemove", core, query: ["path": "/home"])
        }
        #expect(try core.limits("id-home")?.isEmpty == true)
        let list = try #require(try await call("QuotaList", core) as? [DirectoryUsage])
        #expect(list.isEmpty)
    }

    /// The directory was deleted, so no node can resolve its GFID.
    @Test func theLimitOfADeletedDirectoryCanBeRemoved() async throws {
        let core = try QuotaVolumes(gfids: [:])
        var limits = QuotaLimits(path: "/gone")
        limits.size = QuotaLimits.Limit(hard: 1)
        try core.keep(limits, "id-gone")
        _ = try await call("QuotaRemove", core, query: ["path": "/gone"])
        #expect(core.current.records.isEmpty)
        await #expect(throws: GD2Error.self) {
            try await call("QuotaLimit", core, QuotaLimitReq(path: "/gone", size: "1GB"))
        }
    }

    @Test func objectLimitsRequireInodeQuota() async throws {
        let core = try QuotaVolumes(options: ["features.quota": "on"])
        let error = await #expect(throws: GD2Error.self) {
            try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", objects: 7))
        }
        #expect(error?.message.contains("inode quota is off") == true)
    }

    @Test(arguments: ["QuotaList", "QuotaDisable", "QuotaRemove"])
    func theVolumeMustBeStarted(name: String) async throws {
        let core = try QuotaVolumes(state: .stopped)
        let error = await #expect(throws: GD2Error.self) { try await call(name, core) }
        #expect(error?.message.contains("is not started") == true)
    }

    @Test func invalidLimitRequestsStoreNothing() async throws {
        let cases: [(QuotaVolumes, Int64, String)] = try [
            (QuotaVolumes(state: .stopped), 1, "is not started"),
            (QuotaVolumes(options: [:]), 1, "is not enabled"),
            (QuotaVolumes(), 0, "invalid file limit"), (QuotaVolumes(), -1, "invalid file limit"),
        ]
        for (core, count, cause) in cases {
            let error = await #expect(throws: GD2Error.self) {
                try await call("QuotaLimit", core, QuotaLimitReq(path: "/home", objects: count))
            }
            #expect(error?.message.contains(cause) == true && core.current.records.isEmpty)
        }
    }
}
