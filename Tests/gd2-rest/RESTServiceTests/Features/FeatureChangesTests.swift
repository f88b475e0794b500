import Feature
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

/// Transactions of a feature that stores named records for volumes.
@Suite struct FeatureChangesTests {
    private static let controller = ControlPart(
        Feature(name: "keeper"), dependents: KeptNames(), credentials: nil,
        routes: [
            APIRoute<(String, String), Void, Void>(
                "Keep", .post, "/v1/volumes/{volume}/keep/{name}", ""
            ).change(
                plan: { _, _ in DryRunInfo(changes: []) },
                answer: { call, core in
                    let name = call.parameters["name"] ?? ""
                    let change = FeatureChange(
                        operation: "keep", steps: [], records: [name: [1]], taken: [name])
                    let volume = try await core.volume(call.volume)
                    try await core.execute(change, "keeper", of: volume, for: call)
                })
        ])

    private struct KeptNames: Dependents {
        func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
            -> [VolumeDependent]
        {
            let names = try await core.takenNames("keeper").filter { $0.value == volume.id }
            let refusal = GD2Error(.conflict, "it keeps \(names.count)")
            return names.keys.map { name in
                VolumeDependent("name", name) { $0 == .delete ? .blocks(refusal) : .unaffected }
            }
        }

        func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
            -> [AccessInfo]
        {
            []
        }

        func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] {
            []
        }

        func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error)
            -> [DeviceDependent]
        { [] }
    }

    private static func withVolumes(
        schema: Int, _ body: (RESTFixture) async throws -> Void
    ) async throws {
        try await RESTFixture.with(steps: SetOfThree.Nodes(), features: [controller]) { rest in
            try await rest.write(schema: schema)
            for name in ["gv0", "gv1"] {
                try await rest.addVolume(name, bricksOn: [PeerID(high: 2, low: 2)])
            }
            try await body(rest)
        }
    }

    @Test func aNameBelongsToOneVolumeAndBlocksItsDeletion() async throws {
        try await Self.withVolumes(schema: 3) { rest in
            #expect(try await rest.send(.post, "/v1/volumes/gv0/keep/a").status == 200)
            #expect(try await rest.send(.post, "/v1/volumes/gv1/keep/a").status == 409)
            #expect(try await rest.send(.post, "/v1/volumes/gv1/keep/b").status == 200)
            let refused = try await rest.send(.delete, "/v1/volumes/gv0")
            #expect(refused.status == 409)
            #expect(try refused.error().errors.first?.message == "it keeps 1")
        }
    }

    /// An older gd2-store would reject the read.
    @Test func namesAreNotReadUnderAnOlderSchema() async throws {
        try await Self.withVolumes(schema: 2) { rest in
            let keys = try await rest.store.identity().keys
            let id = try await rest.send(.get, "/v1/volumes/gv0").value(VolumeInfo.self).id
            _ = try await rest.store.txn(
                if: [], then: [.put(key: keys.featureNames("keeper") + "a", value: Array(id.utf8))])
            let answer = try await rest.send(.delete, "/v1/volumes/gv0?dry-run=true")
            #expect(answer.status == 200)
        }
    }
}
