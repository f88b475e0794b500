import RESTAPI
import Testing

@testable import Claims

/// Kills each operation at every step, repeats it, and checks the result. Each test runs for a
/// directory and for a whole volume.
@Suite struct KillTests {
    @Test(arguments: [true, false]) func creationIsFinishedByARetry(inPool: Bool) async throws {
        try await Site.killingAtEveryStep { _ in
        } operation: { site, _ in
            try await site.create("a", inPool: inPool)
        } check: { site, _ in
            let claim = try await site.create("a", inPool: inPool)
            #expect(try await site.provisioner().claims() == [claim])
            #expect(claim.phase == .ready && claim.bytes == 400 * Site.mebibyte)
            let state = site.cluster.current
            #expect(state.volumes[claim.handle.volume]?.state == .started)
            #expect(state.limits == (inPool ? ["/" + claim.handle.path: claim.bytes] : [:]))
            try await site.provisioner().delete(claim.handle)
            #expect(site.leftovers == [])
        }
    }

    @Test(arguments: [true, false]) func deletionSparesOtherClaims(inPool: Bool) async throws {
        try await Site.killingAtEveryStep { site in
            let claims = [
                try await site.create("a", inPool: inPool),
                try await site.create("b", inPool: inPool),
            ]
            for claim in claims { try site.write("x", to: site.path(claim.handle) + "/file") }
            return claims
        } operation: { site, claims in
            try await site.provisioner().delete(claims[0].handle)
        } check: { site, claims in
            // A claim that still counts as ready has all its files.
            if try await site.provisioner().claim(named: "a")?.phase == .ready {
                #expect(site.read(site.path(claims[0].handle) + "/file") == "x")
            }
            try await site.provisioner().delete(claims[0].handle)
            #expect(site.read(site.path(claims[1].handle) + "/file") == "x")
            try await site.provisioner().delete(claims[1].handle)
            #expect(site.leftovers == [])
        }
    }

    @Test(arguments: [true, false]) func aCloneIsReadyOnlyWhenComplete(inPool: Bool) async throws {
        try await Site.killingAtEveryStep { site in
            let source = try await site.create("a", inPool: inPool).handle
            try site.write("x", to: site.path(source) + "/file")
            return source
        } operation: { site, source in
            try await site.create("b", inPool: inPool, mebibytes: 500, from: .claim(source))
        } check: { site, source in
            func expectComplete(_ claim: Claim) {
                #expect(claim.bytes == 500 * Site.mebibyte)
                #expect(!inPool || site.read(site.path(claim.handle) + "/file") == "x")
                #expect(site.cluster.current.snapshots.isEmpty)
            }
            let provisioner = try site.provisioner()
            if let early = try await provisioner.claim(named: "b"), early.phase == .ready {
                expectComplete(early)
            }
            let clone = try await site.create(
                "b", inPool: inPool, mebibytes: 500, from: .claim(source))
            expectComplete(clone)
            for handle in [source, clone.handle] { try await provisioner.delete(handle) }
            #expect(site.leftovers == [])
        }
    }

    @Test(arguments: [true, false]) func aSnapshotOutlivesItsSource(inPool: Bool) async throws {
        try await Site.killingAtEveryStep { site in
            try await site.create("a", inPool: inPool).handle
        } operation: { site, source in
            _ = try await site.provisioner().createSnapshot("s", of: source)
            try await site.provisioner().delete(source)
        } check: { site, source in
            let provisioner = try site.provisioner()
            let snapshot = try await provisioner.createSnapshot("s", of: source)
            try await provisioner.delete(source)
            #expect(await failure { _ = try await provisioner.ready(source) } == .notFound)
            #expect(try await provisioner.snapshots(of: source) == [snapshot])
            let restored = try await site.create(
                "b", inPool: inPool, from: .snapshot(snapshot.handle))
            try await provisioner.deleteSnapshot(snapshot.handle)
            try await provisioner.delete(restored.handle)
            #expect(site.leftovers == [])
        }
    }

    @Test(arguments: [true, false]) func theLastSnapshotTakesItsSource(inPool: Bool) async throws {
        try await Site.killingAtEveryStep { site in
            let source = try await site.create("a", inPool: inPool).handle
            let snapshot = try await site.provisioner().createSnapshot("s", of: source)
            try await site.provisioner().delete(source)
            return snapshot.handle
        } operation: { site, snapshot in
            try await site.provisioner().deleteSnapshot(snapshot)
        } check: { site, snapshot in
            try await site.provisioner().deleteSnapshot(snapshot)
            #expect(site.leftovers == [])
        }
    }

    @Test(arguments: [true, false]) func expansionHappensOnce(inPool: Bool) async throws {
        let size = SizeRange(least: 600 * Site.mebibyte)
        try await Site.killingAtEveryStep { site in
            try await site.create("a", inPool: inPool).handle
        } operation: { site, handle in
            _ = try await site.provisioner().expand(handle, to: size)
        } check: { site, handle in
            for range in [size, SizeRange(least: 1)] {
                let bytes = try await site.provisioner().expand(handle, to: range)
                #expect(bytes == size.least)
            }
            #expect(Array(site.cluster.current.limits.values) == (inPool ? [size.least] : []))
        }
    }
}
