import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct ExportAdmissionTests {
    private func isRefused(_ change: VolumeChange, _ site: ExportSite) async -> Bool {
        (try? await ExportAdmission().review(change, site)) == nil
    }

    @Test func anExportKeepsItsSnapshotsAndGateway() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a") { $0.previousVersions = true })
        #expect(await isRefused(.options(try await site.volume("gv0"), after: [:]), site))
        #expect(await site.refusal { try $0.deleteGateway("office") }.contains("export a"))
    }

    @Test func aGatewayKeepsTheQuorumOfItsStorage() async throws {
        let site = try await ExportSite.withGateway()
        let storage = try await site.volume(SharedStorage.volumeName)
        let changes: [VolumeChange] = [
            .options(storage, after: ["cluster.quorum-type": "none"]),
            .brickRemoval(
                BrickRemoval(.fewerCopies, of: [storage.topology.bricks[0]], from: storage)),
        ]
        for change in changes { #expect(await isRefused(change, site)) }
        try await site.apply { try $0.deleteGateway("office") }
        for change in changes { #expect(await !isRefused(change, site)) }
    }

    @Test func maintenanceOfTheActiveNodeNeedsAStandby() async throws {
        let site = try await ExportSite.withGateway()
        #expect(await !isRefused(.maintenance(ExportSite.id(1)), site))
        site.state.withLock { ($0.down, $0.reports[2]) = ([3], GatewayReport(.outdated)) }
        #expect(await isRefused(.maintenance(ExportSite.id(1)), site))
        #expect(await !isRefused(.maintenance(ExportSite.id(2)), site))
    }

    @Test(arguments: [true, false])
    func maintenanceKeepsEveryWorkingExport(failsEverywhere: Bool) async throws {
        let site = try await ExportSite.withGateway()
        var (active, standby) = (GatewayReport(.active), GatewayReport(.standby))
        standby.failedExports = ["a": "Samba failed"]
        if failsEverywhere { active.failedExports = standby.failedExports }
        site.state.withLock { [active, standby] in
            $0.reports = [1: active, 2: standby, 3: standby]
        }
        #expect(await isRefused(.maintenance(ExportSite.id(1)), site) != failsEverywhere)
    }

    @Test func theStatusNamesEachFailedServerOnce() async throws {
        let site = try await ExportSite.withGateway()
        var report = GatewayReport(.unready, problem: "export a: Samba failed")
        report.failedExports = ["a": "Samba failed", "b": "Samba failed", "c": "Ganesha failed"]
        let state = GatewayState(
            gateway: try site.records.gateway("office"), reports: [ExportSite.id(1): report])
        let problem = try #require(state.nodes(site)[0].problem)
        #expect(problem.hasPrefix("export a: Samba failed; export c: Ganesha failed; 3 exports"))
    }

    @Test func aDamagedRecordIsNotTakenForAbsent() async throws {
        let site = try await ExportSite.withGateway()
        try await site.setSettings(["export/a": "{"], "exports")
        let volume = try await site.volume("gv0")
        await #expect(throws: GD2Error.self) { _ = try await ExportDependents().of(volume, site) }
        #expect(try await ExportHealth.examine(site).map(\.code) == ["EXPORT_FAILED"])
        #expect(try await ExportHealth.examine(site).first?.gap?.isClusterWide == true)
    }

    @Test func aClusterWithoutSharedStorageReadsNothing() async throws {
        let site = ExportSite()
        site.state.withLock { $0.volumes.removeLast(1) }
        let volume = try await site.volume("gv0")
        #expect(try await ExportDependents().of(volume, site).isEmpty)
        #expect(try await ExportHealth.examine(site).isEmpty)
        #expect(site.state.withLock { $0.reads == 0 && $0.calls.isEmpty })
    }

    @Test func doctorDistinguishesDownFromUnknown() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a"))
        func codes(down: Set<UInt64> = [], _ reports: [UInt64: GatewayReport] = [:]) async throws
            -> [String]
        {
            site.state.withLock { ($0.down, $0.reports) = (down, reports) }
            return try await ExportHealth.examine(site).filter(\.isReported).map {
                "\($0.code) \($0.volume)"
            }
        }
        var failing = GatewayReport(.active)
        failing.failedExports = ["a": "no directory"]
        let unready = GatewayReport(.unready, problem: "no link")
        #expect(try await codes().isEmpty)
        #expect(try await codes([2: GatewayReport(.maintenance)]).isEmpty)
        #expect(try await codes(down: [1]) == ["GATEWAY_DEGRADED gv0"])
        #expect(try await ExportHealth.examine(site).first?.node != nil)
        #expect(try await codes([2: unready]) == ["GATEWAY_DEGRADED gv0"])
        #expect(try await codes([1: failing]) == ["EXPORT_FAILED gv0"])
        #expect(try await codes(down: [1], [2: unready, 3: unready]) == ["GATEWAY_DOWN gv0"])
        let whileDown = try await ExportHealth.examine(site).compactMap { $0.gap }
        #expect(whileDown == [CheckGap(hiding: ["EXPORT_FAILED", "GATEWAY_DEGRADED"])])
        #expect(try await codes([1: failing, 2: unready]) == ["EXPORT_FAILED gv0"])
        let whileFailing = try await ExportHealth.examine(site).compactMap { $0.gap }
        #expect(whileFailing == [CheckGap(hiding: ["GATEWAY_DEGRADED"])])
    }
}
