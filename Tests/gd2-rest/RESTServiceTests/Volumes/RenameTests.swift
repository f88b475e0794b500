import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct RenameTests {
    private func rename(_ old: String, _ new: String, _ rest: RESTFixture) async throws -> Int {
        try await rest.send(
            .post, "/v1/volumes/\(old)/rename?async=true", body: #"{"name":"\#(new)"}"#
        ).status
    }

    @Test func formerNameStaysTakenUntilTheVolumeIsDeleted() async throws {
        try await SetOfThree.with(state: .stopped) { rest in
            #expect(try await rename("gv0", "new", rest) == 409, "older nodes would not serve it")
            try await rest.write(schema: 3)
            #expect(try await rename("gv0", "new", rest) == 202)
            let state = ClusterState(rest.mirror.view)
            let volume = try #require(state.volume(everNamed: "gv0"))
            #expect("\(volume.name) \(volume.head.volfileName)" == "new gv0")
            #expect(
                try await rest.send(.get, "/v1/volumes/gv0").error().errors[0].message
                    == "volume gv0 was renamed to new")
            let user = try await rest.addUser("ann", .viewer, volumes: "gv0")
            let refusal = try await rest.send(as: user, .get, "/v1/volumes/gv0").error().errors[0]
            #expect(refusal.fields?["renamed-to"] == "new")
            #expect(try await rest.send(as: user, .get, "/v1/volumes?complete=true").status == 403)
            #expect(throws: (any Error).self) {
                try state.checkFree(volume.head.volfileName)
            }
            #expect(try await rename("new", "new", rest) == 409)
            #expect(try await rename("new", "a b", rest) == 400)
            #expect(try await rename("new", "gv0", rest) == 202)
            #expect(try await rest.send(.delete, "/v1/volumes/gv0").status == 204)
            #expect(
                try await rest.store.list(prefix: rest.store.identity().keys.volumeNames).values
                    .isEmpty)
        }
    }
}
