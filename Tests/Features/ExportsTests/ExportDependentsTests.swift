import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct ExportDependentsTests {
    private func word(_ effect: ChangeEffect) -> String {
        switch effect {
        case .unaffected: "unaffected"
        case .follows: "follows"
        case .pauses: "pauses"
        case .lost: "lost"
        case .blocks: "blocks"
        }
    }

    /// One row for each dependent: stop, delete, rename, restore and new graph.
    private func rows(_ name: String, _ site: ExportSite) async throws -> [String] {
        let volume = try await site.volume(name)
        return try await ExportDependents().of(volume, site).map { dependent in
            VolumeChangeKind.allCases.map { word(dependent.effect($0)) }.joined(separator: " ")
        }
    }

    @Test func anExportPausesOnlyOnceAllNodesSupportIt() async throws {
        let site = try await ExportSite.withGateway()
        #expect(try await rows("gv0", site).isEmpty)
        try await site.add(ExportSite.share("/a"))
        #expect(try await rows("gv0", site) == ["pauses blocks follows pauses follows"])
        site.state.withLock { $0.schema = 4 }
        #expect(try await rows("gv0", site) == ["blocks blocks blocks blocks follows"])
    }

    @Test func aGatewayKeepsItsStorageAndNodes() async throws {
        let site = try await ExportSite.withGateway()
        let storage = try await rows(SharedStorage.volumeName, site)
        #expect(storage == ["blocks blocks blocks blocks follows"])
        let dependents = try await ExportDependents().of(ExportSite.id(2), site)
        let gateway = try #require(dependents.first)
        let words = NodeChangeKind.allCases.map { word(gateway.effect($0)) }
        #expect(words == ["follows", "follows", "blocks"])
        #expect(try await ExportDependents().of(ExportSite.id(4), site).isEmpty)
    }

    @Test func aPausedExportIsHealthyAndCanBeChanged() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a"))
        site.state.withLock {
            $0.volumes[0].head.state = .stopped
            $0.calls = []
        }
        var options = ExportOptions()
        (options.nfs, options.clients) = (true, ["10.0.0.9"])
        try await site.apply { try await $0.editExport("a", options) }
        let calls = site.state.withLock { $0.calls }
        #expect(!calls.contains("exports.directory"))
        let change = try await ExportChange(site)
        #expect(try change.old.export("a").info(change.old, change.volumes).paused == true)
        site.state.withLock {
            $0.reports[1] = GatewayReport(.active)
            $0.reports[1]?.failedExports = ["a": "not connected"]
        }
        let codes = try await ExportHealth.examine(site).map(\.code)
        #expect(!codes.contains("EXPORT_FAILED"))
    }

    @Test func exportsFollowARenameAndKeepTheMountedName() async throws {
        let site = try await ExportSite.withGateway()
        try await site.addGateway("lab", "10.0.0.51/24")
        try await site.add(ExportSite.share("/a"))
        try site.rename(to: "new")
        var request = ExportSite.share("/a/b", on: "lab")
        request.volume = "new"
        let refusal = await site.refusal { try await $0.createExport(request) }
        #expect(refusal.contains("(new/a) over SMB"))
        request.gateway = "office"
        try await site.add(request)
        #expect(try site.records.exports.values.map(\.source).sorted() == ["gv0/a", "gv0/a/b"])
        #expect(try await rows("new", site).count == 2)
    }

    @Test func aProtocolChangeKeepsTheID() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a") { ($0.guest, $0.clients) = (true, ["10.0.0.9"]) })
        site.state.withLock { $0.events = [] }
        var (add, remove) = (ExportOptions(), ExportOptions())
        (add.nfs, remove.smb) = (true, false)
        let refusal = await site.refusal { try await $0.editExport("a", remove) }
        #expect(refusal.contains("needs NFS or SMB"))
        try await site.apply { try await $0.editExport("a", add) }
        let plan = try await ExportChange.plan(site) { try await $0.editExport("a", remove) }
        #expect(plan.losses.count == 1)
        try await site.apply { try await $0.editExport("a", remove) }
        let export = try site.records.export("a")
        #expect(export.id == 1 && export.nfs && !export.smb && !export.guest)
        let events = site.state.withLock { $0.events.map(\.name) }
        #expect(events == ["export.changed", "export.widened", "export.changed"])
    }

    @Test func aGatewayFollowsItsNode() async throws {
        let site = try await ExportSite.withGateway()
        try await site.addGateway("lab", "10.0.0.51/24", ["h2"])
        let call = RouteCall(caller: "test", parameters: [:])
        try await GatewayMembers.replace(ExportSite.id(2), with: ExportSite.id(3), call, site)
        #expect(try site.records.gateway("office").members.map(\.peer.low) == [1, 3])
        #expect(try site.records.gateway("lab").members.map(\.peer.low) == [3])
    }

    @Test(arguments: [4, 5])
    func aRemovedNodeLeavesItsGateways(schema: Int) async throws {
        let site = try await ExportSite.withGateway()
        try await site.addGateway("lab", "10.0.0.51/24", ["h2"])
        site.state.withLock { ($0.schema, $0.removed) = (schema, [ExportSite.id(2)]) }
        try await site.apply { try await $0.dropRemovedNodes() }
        #expect(try site.records.gateway("office").members.map(\.peer.low) == [1, 3])
        #expect(try site.records.gateway("lab").members.isEmpty == (schema == 5))
        try await site.apply { try await $0.editGateway("lab", GatewayEditReq(nodes: ["h3"])) }
    }
}
