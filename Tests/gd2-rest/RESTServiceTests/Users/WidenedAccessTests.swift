import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@Suite struct WidenedAccessTests {
    @Test(arguments: [
        (#"{"role":"operator"}"#, true),
        (#"{"role":"operator","keep-volumes":true}"#, false),
        (#"{"role":"admin","volumes":["web-1"]}"#, true),
        (#"{"role":"viewer","volumes":["web*"]}"#, true),
        (#"{"role":"viewer","volumes":["web-*"]}"#, false),
        (#"{"role":"operator","volumes":["web-1","web-a*"]}"#, false),
    ])
    func dryRunAndEventShowWidenedAccess(body: String, isWider: Bool) async throws {
        try await RESTFixture.with { rest in
            _ = try await rest.addUser("ann", .operator, volumes: "web-*")
            let answer = try await rest.send(.put, "/v1/users/ann?dry-run=true", body: body)
            let objects = try answer.value(DryRunInfo.self).changes.map(\.object)
            #expect(objects.contains("access/ann") == isWider)
            _ = try await rest.send(.put, "/v1/users/ann", body: body)
            let prefix = try await rest.store.identity().keys.events
            let events = try await rest.store.list(prefix: prefix).values.flatMap {
                try RecordCoding.decode(StoredEvents.self, from: $0.value).events
            }
            let widened = events.filter { $0.name == "user.access.widened" }
            #expect(widened.count == (isWider ? 1 : 0))
        }
    }

    @Test(arguments: [
        #"{"role":"admin","keep-volumes":true}"#,
        #"{"role":"admin","keep-volumes":true,"volumes":["outdated"]}"#,
        #"{"role":"provisioner","keep-volumes":true}"#,
    ])
    func storedVolumesAreKept(body: String) async throws {
        try await RESTFixture.with { rest in
            _ = try await rest.addUser("ann", .operator, volumes: "web-*")
            let answer = try await rest.send(.put, "/v1/users/ann", body: body)
            let user = try answer.value(UserInfo.self)
            #expect(user.volumes == ["web-*"])
        }
    }

    @Test func newProvisionerHasNoVolumesToKeep() async throws {
        try await RESTFixture.with { rest in
            let body = #"{"role":"provisioner","keep-volumes":true}"#
            let answer = try await rest.send(.put, "/v1/users/bob", body: body)
            #expect(answer.status == 400)
        }
    }
}
