import FeatureAPI
import RESTAPI
import Testing

@testable import Claims

/// Claims whose volumes an administrator has renamed or exported.
@Suite struct ChangedVolumeTests {
    @Test(arguments: [true, false], [true, false])
    func handlesSurviveARename(inPool: Bool, coversOldName: Bool) async throws {
        try await Site.with { site in
            let provisioner = try site.provisioner()
            let handle = try await site.create("a", inPool: inPool).handle
            let snapshot = try await provisioner.createSnapshot("s", of: handle)
            site.cluster.change {
                $0.rename(handle.volume, to: "new")
                $0.denied = coversOldName ? [] : [handle.volume]
            }
            #expect(try await site.create("a", inPool: inPool).handle == handle)
            #expect(try await provisioner.ready(handle).volumeName == "new")
            #expect(try await provisioner.claims().map(\.handle) == [handle])
            #expect(try await provisioner.snapshots(of: handle) == [snapshot])
            let bytes = 800 * Site.mebibyte
            #expect(try await provisioner.expand(handle, to: SizeRange(least: bytes)) == bytes)
            let later = try await provisioner.createSnapshot("t", of: handle)
            try await provisioner.delete(handle)
            try await provisioner.deleteSnapshot(snapshot.handle)
            try await provisioner.deleteSnapshot(later.handle)
            #expect(site.leftovers == (inPool ? ["new"] : []))
        }
    }

    @Test(arguments: [true, false]) func aRenameOutOfThePatternsIsAnError(inPool: Bool) async throws
    {
        try await Site.with { site in
            let provisioner = try site.provisioner()
            let handle = try await site.create("a", inPool: inPool).handle
            site.cluster.change {
                $0.rename(handle.volume, to: "new")
                $0.denied = ["new"]
            }
            #expect(await failure { try await provisioner.delete(handle) } == .denied)
            #expect(await failure { _ = try await provisioner.ready(handle) } == .denied)
            #expect(await failure { _ = try await provisioner.claims() } == .denied)
            #expect(await failure { _ = try await provisioner.snapshots(of: nil) } == .denied)
        }
    }

    @Test(arguments: [true, false]) func anExportedClaimIsNotDeleted(inPool: Bool) async throws {
        try await Site.with { site in
            let provisioner = try site.provisioner()
            let handle = try await site.create("a", inPool: inPool).handle
            site.cluster.change { $0.exports = [ExportedPath(name: "e", path: "/" + handle.path)] }
            #expect(await failure { try await provisioner.delete(handle) } == .refused)
            _ = try await provisioner.ready(handle)
            #expect(site.cluster.current.volumes[handle.volume]?.state == .started)
            let others = inPool ? ["/", "/claims/k-ab"] : []
            site.cluster.change { $0.exports = others.map { ExportedPath(name: "e", path: $0) } }
            try await provisioner.delete(handle)
            #expect(site.leftovers == [])
        }
    }
}
