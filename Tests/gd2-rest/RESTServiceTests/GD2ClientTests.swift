import Feature
import FeatureControl
import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

/// Requests that GD2's own client sends, and the responses it expects.
@Suite struct GD2ClientTests {
    private static func volume(_ more: String) -> String {
        """
        {"name": "gv0", \(more), "subvols": [{"type": "replicate", "replica": 2, "bricks": [
            {"peerid": "n1", "path": "/disk1/b"}, {"peerid": "localhost", "path": "/disk2/b"}]}],
         "force": true}
        """
    }

    @Test(arguments: [
        ("statedump", #"{"bricks": true, "client": {"host": "", "pid": 0}}"#),
        ("options", #"{"options": {"bit-rot.scrub-state": "resume"}}"#),
    ])
    func acceptsFeatureRequests(route: String, body: String) async throws {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            try await rest.addVolume("gv0", state: .started, bricksOn: [PeerID(high: 2, low: 2)])
            let answer = try await rest.send(.post, "/v1/volumes/gv0/\(route)?dry-run", body: body)
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
        }
    }

    @Test(arguments: [
        #""size": 0"#, #""options": {"replicate.thin-arbiter": "ta:/disk/ta"}"#,
        #""options": {"cluster/replicate.self-heal-daemon": "on", "features/shard": "on"}"#,
    ])
    func volumeCanBeCreated(with more: String) async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(
                .post, "/v1/volumes?dry-run", body: Self.volume(more))
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
        }
    }

    @Test func rejectsAPathThatWouldExceedTheFileNameLimit() async throws {
        try await RESTFixture.with { rest in
            let path = "/" + String(repeating: "p", count: 250)
            let body = Self.volume(#""size": 0"#).replacing("/disk1/b", with: path)
            let answer = try await rest.send(.post, "/v1/volumes?dry-run", body: body)
            #expect(answer.status == 400)
            #expect(String(decoding: answer.body, as: UTF8.self).contains("bytes too long"))
        }
    }

    @Test func listsAreFilteredByMetadata() {
        let metadata = ["owner": "web", "tier": "1"]
        #expect(
            metadata.matches(key: nil, value: nil) && metadata.matches(key: "owner", value: nil))
        #expect(
            metadata.matches(key: "owner", value: "web") && metadata.matches(key: nil, value: "1"))
        #expect(
            !metadata.matches(key: "owner", value: "1") && !metadata.matches(key: "x", value: nil))
    }
}
