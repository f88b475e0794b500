import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct ReservedPortTests {
    private func nfs(reservedPort: Bool? = nil) -> ExportCreateReq {
        var request = ExportSite.share("/a") { $0.clients = ["10.0.0.9"] }
        request.nfs = true
        request.options?.reservedPort = reservedPort
        return request
    }

    /// Returns whether the export requires a reserved port afterwards.
    private func edit(_ site: ExportSite, nfs: Bool? = nil, reservedPort: Bool? = nil) async throws
        -> Bool
    {
        var options = ExportOptions()
        (options.nfs, options.reservedPort) = (nfs, reservedPort)
        try await site.apply { try await $0.editExport("a", options) }
        return try site.records.export("a").requiresReservedPort
    }

    @Test(arguments: [true, false])
    func aNewExportRequiresAReservedPortByDefault(isDefault: Bool) async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(nfs(reservedPort: isDefault ? nil : false))
        let text = try site.file("ganesha.conf")
        #expect(text.contains("PrivilegedPort = true;") == isDefault)
    }

    @Test func anOlderExportChangesOnlyOnRequest() async throws {
        let site = try await ExportSite.withGateway()
        site.state.withLock { $0.schema = 4 }
        let refusal = await site.refusal { try await $0.createExport(nfs(reservedPort: true)) }
        #expect(refusal == "upgrade h2")
        try await site.add(nfs())
        let stored = site.state.withLock { $0.settings["export/a"] }
        #expect(stored?.contains("reservedPort") == false)
        site.state.withLock { $0.schema = 5 }
        #expect(try await edit(site, nfs: true) == false)
        #expect(try await edit(site, reservedPort: true))
        #expect(try await edit(site, reservedPort: false) == false)
        let events = site.state.withLock { $0.events.map(\.name) }
        #expect(events.last == "export.widened")
    }

    @Test func theOptionFollowsTheProtocol() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(nfs())
        #expect(try await edit(site, nfs: false) == false)
        await #expect(throws: GD2Error.self) { _ = try await edit(site, reservedPort: true) }
        #expect(try await edit(site, nfs: true))
    }
}
