import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@Suite struct OptionGroupTests {
    @Test func aUsersGroupOutranksANewerBuiltInGroup() async throws {
        try await RESTFixture.with { rest in
            let (path, name) = ("/v1/volumes/options-group", "fast-failover")
            let own = StoredOptionGroup(description: "mine", options: ["network.ping-timeout": "5"])
            let key = try await rest.store.identity().keys.optionGroup(name)
            try await rest.put([.put(key: key, value: try RecordCoding.encode(own))])
            for isOwn in [true, false] {
                let all = try await rest.send(.get, path).value([OptionGroupInfo].self)
                #expect(all.filter { $0.name == name }.map { $0.description == "mine" } == [isOwn])
                let deletion = try await rest.send(.delete, "\(path)/\(name)")
                #expect(deletion.status == (isOwn ? 204 : 400))
            }
        }
    }
}
