import HTTPTypes
import RESTAPI
import Testing

@Suite struct WidenedAccessTests {
    @Test(arguments: [
        (#"{"role":"operator"}"#, true),
        (#"{"role":"admin","volumes":["web-1"]}"#, true),
        (#"{"role":"viewer","volumes":["web*"]}"#, true),
        (#"{"role":"viewer","volumes":["web-*"]}"#, false),
        (#"{"role":"operator","volumes":["web-1","web-a*"]}"#, false),
    ])
    func dryRunShowsWidenedAccess(body: String, isWider: Bool) async throws {
        try await RESTFixture.with { rest in
            _ = try await rest.addUser("ann", .operator, volumes: "web-*")
            let answer = try await rest.send(.put, "/v1/users/ann?dry-run=true", body: body)
            let objects = try answer.value(DryRunInfo.self).changes.map(\.object)
            #expect(objects.contains("access/ann") == isWider)
        }
    }
}
