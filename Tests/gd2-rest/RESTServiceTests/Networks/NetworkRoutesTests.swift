import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

/// `/v1/networks`.
@Suite struct NetworkRoutesTests {
    private static func send(
        _ rest: RESTFixture, _ method: HTTPRequest.Method, _ path: String, _ body: String = ""
    ) async throws -> (status: Int, text: String) {
        let answer = try await rest.send(method, "/v1/networks" + path, body: body)
        return (answer.status, String(decoding: answer.body, as: UTF8.self))
    }

    private static func setInterfaces(_ rest: RESTFixture, _ addresses: [String]) async throws {
        let key = try await rest.store.identity().keys.peer(SetOfThree.peer(7))
        let known = try #require(try await rest.store.get(key))
        var peer = try RecordCoding.decode(Peer.self, from: known.value)
        peer.interfaces = addresses
        try await rest.put([.put(key: key, value: try RecordCoding.encode(peer))])
    }

    @Test func createsEditsAndDeletesANetwork() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            try await Self.setInterfaces(rest, ["10.0.1.7", "10.0.2.7"])
            let body = #"{"name":"Back","subnets":["10.0.1.9/24"]}"#
            let planned = try await Self.send(rest, .post, "?dry-run=true", body)
            #expect(
                planned.text.contains("network back would be configured as 10.0.1.0/24"),
                "\(planned)")
            #expect(planned.text.contains("n8 has no address in network back"), "\(planned)")
            #expect(try await Self.send(rest, .get, "").text == "[]")

            let made = try await rest.send(.post, "/v1/networks", body: body)
            #expect(made.status == 201 && made.headers[.location] == "/v1/networks/back")
            let network = try JSONDecoder().decode(NetworkInfo.self, from: made.body)
            #expect(network.subnets == ["10.0.1.0/24"])
            #expect(network.peers.first { $0.name == "n7" }?.address == "10.0.1.7")
            #expect(network.peers.first { $0.name == "n8" }?.address == nil)

            let edited = try await Self.send(
                rest, .post, "/BACK", #"{"subnets":["10.0.2.0/24"],"clients":["172.16.0.0/12"]}"#)
            #expect(edited.status == 200 && edited.text.contains("10.0.2.7"), "\(edited)")
            let peer = try await rest.send(.get, "/v1/peers/n7")
            let info = try JSONDecoder().decode(PeerInfo.self, from: peer.body)
            #expect(info.networks == ["back": "10.0.2.7"])

            #expect(try await Self.send(rest, .delete, "/back").status == 204)
            #expect(try await Self.send(rest, .get, "/back").status == 404)
        }
    }

    @Test(arguments: [
        (#"{"name":"back","subnets":["10.9.0.0/16"]}"#, 409, "network back already exists"),
        (#"{"name":"b","subnets":["10.0.1.7/24"]}"#, 409, "already belongs to network back"),
        (#"{"name":"b","subnets":[]}"#, 400, "network b needs a subnet"),
        (#"{"name":"b","subnets":["10.0.1"]}"#, 400, "invalid subnet"),
        (#"{"name":"a b","subnets":["10.0.9.0/24"]}"#, 400, "invalid network name"),
        (#"{"subnets":["10.0.9.0/24"]}"#, 400, "invalid network name"),
        (#"{"name":"b","subnets":["10.0.9.0/24"],"tls":"on"}"#, 400, "off, optional or required"),
        (
            #"{"name":"b","subnets":["10.0.9.0/24"],"hostname":"h1.net"}"#, 400,
            "contains {node} exactly once"
        ),
        (#"{"name":"b","subnets":["10.0.9.0/24"],"hostname":"{node}#"}"#, 400, "invalid host"),
    ])
    func rejectsAnInvalidNetworkWithAReason(body: String, status: Int, reason: String) async throws
    {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            let first = #"{"name":"back","subnets":["10.0.1.0/24"]}"#
            #expect(try await Self.send(rest, .post, "", first).status == 201)
            let refused = try await Self.send(rest, .post, "", body)
            #expect(refused.status == status && refused.text.contains(reason), "\(refused)")
        }
    }

    /// Traffic between nodes stays unencrypted, so it needs its own network.
    @Test func tlsRequiresABackNetwork() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            let office = #"{"name":"office","subnets":["10.0.2.0/24"],"tls":"Required"}"#
            let early = try await Self.send(rest, .post, "", office)
            #expect(
                early.status == 409 && early.text.contains("create that network first"),
                "\(early)")
            let back = #"{"name":"back","subnets":["10.0.1.0/24"]}"#
            #expect(try await Self.send(rest, .post, "", back).status == 201)
            let made = try await Self.send(rest, .post, "", office)
            #expect(made.status == 201 && made.text.contains(#""tls":"required""#), "\(made)")
            for path in ["/back", "/back?dry-run=true"] {
                #expect(try await Self.send(rest, .delete, path).status == 409)
            }
            #expect(try await Self.send(rest, .post, "/back", #"{"tls":"optional"}"#).status == 400)
            #expect(try await Self.send(rest, .post, "/office", #"{"tls":"off"}"#).status == 200)
            #expect(try await Self.send(rest, .delete, "/back").status == 204)
        }
    }

    @Test(arguments: [
        ("client1", "client1"), (" c1.example.org\r\n", "c1.example.org"), ("a,b", nil),
        ("a b", nil), ("*", nil), ("", nil), (String(repeating: "c", count: 65), nil),
    ])
    func certificateNamesMustBeValidInAnOptionList(text: String, name: String?) throws {
        let request = CertificateReq(name: text)
        guard let name else {
            #expect(throws: GD2Error.self) { try CertificateRoutes.name(request) }
            return
        }
        #expect(try CertificateRoutes.name(request) == name)
    }

    @Test func errorNamesNodesThatRunAnOlderVersion() async throws {
        try await SetOfThree.with { rest in
            let refused = try await Self.send(
                rest, .post, "", #"{"name":"back","subnets":["10.0.1.0/24"]}"#)
            #expect(refused.status == 409 && refused.text.contains("n8"), "\(refused)")
        }
    }
}
