import GlusterModel
import HTTPTypes
import Networks
import StoreAPI
import StoreMirror
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct UnreadableRecordsTests {
    private let garbage = Array("{".utf8)

    private func expectRefusal(_ answer: RESTFixture.Answer) {
        let text = String(decoding: answer.body, as: UTF8.self)
        #expect(answer.status == 503 && text.contains("cannot be read"), "\(text)")
    }

    @Test(arguments: [true, false])
    func anUnreadableVolumeStillProtectsItsPeers(isHeadDamaged: Bool) async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            let keys = try await rest.store.identity().keys
            let id = try await SetOfThree.head(rest).0.id
            let key = isHeadDamaged ? keys.volumeHead(id) : keys.volumeOptions(id)
            try await rest.put([.put(key: key, value: garbage)])
            expectRefusal(try await rest.send(.get, "/v1/volumes/gv0"))
            expectRefusal(try await rest.send(.delete, "/v1/peers/n7"))
            expectRefusal(try await rest.send(.post, "/v1/peers/n7/maintenance/enter"))
            let other = try await rest.send(.get, "/v1/volumes/other")
            #expect(other.status == (isHeadDamaged ? 503 : 404))
        }
    }

    @Test func unreadableNetworksAreNotOverwritten() async throws {
        try await RESTFixture.with { rest in
            let keys = try await rest.store.identity().keys
            try await rest.put([.put(key: keys.networks, value: garbage)])
            let body = #"{"name":"office","subnets":["10.0.2.0/24"]}"#
            expectRefusal(try await rest.send(.post, "/v1/networks", body: body))
            expectRefusal(try await rest.send(.get, "/v1/networks"))
        }
    }

    @Test func unreadableSettingsKeepTheirLastValue() async throws {
        try await RESTFixture.with { rest in
            let keys = try await rest.store.identity().keys
            let network = Network(
                name: "office", subnets: [try Subnet("10.0.2.0/24")], tls: .required)
            let options = ["cluster.brick-multiplex": "on"]
            try await rest.put([
                .put(key: keys.networks, value: RecordCoding.encode(StoredNetworks([network]))),
                .put(key: keys.clusterOptions, value: RecordCoding.encode(StoredOptions(options))),
            ])
            var decoder = ClusterDecoder()
            _ = decoder.state(of: rest.mirror.view)
            let damaged = [keys.clusterOptions, keys.networks]
            try await rest.put(damaged.map { .put(key: $0, value: garbage) })
            let state = decoder.state(of: rest.mirror.view)
            #expect(state.networks.hasTLS && !state.hasUnknownNetworks)
            #expect(state.clusterOptions == options)
            #expect(state.unreadable == damaged)
            #expect(ClusterState(rest.mirror.view).hasUnknownNetworks)
        }
    }
}
