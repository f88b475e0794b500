import Feature
import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreSchema
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct FeatureRoutesTests {
    private static let own = PeerID(high: 2, low: 2)
    private static let path = "/v1/volumes/gv0/demo"

    private static func withVolume(_ body: (RESTFixture) async throws -> Void) async throws {
        try await RESTFixture.with(features: [DemoFeature.part()]) { rest in
            try await rest.addVolume("gv0", bricksOn: [own])
            try await body(rest)
        }
    }

    private static func options(_ rest: RESTFixture) async throws -> [String: String] {
        try await rest.send(.get, "/v1/volumes/gv0").value(VolumeInfo.self).options
    }

    private static func message(_ answer: RESTFixture.Answer) throws -> String {
        try answer.error().errors.first?.message ?? ""
    }

    @Test func routesAreListedWithTheirTypes() async throws {
        try await Self.withVolume { rest in
            let listed = try await rest.send(.get, "/endpoints").value([Endpoint].self)
                .filter { $0.name.hasPrefix("Demo") }
            #expect(listed.map(\.name) == ["DemoState", "DemoEnable", "DemoLimit"])
            #expect(listed.map(\.methods) == [["GET"], ["POST"], ["POST"]])
            #expect(listed.map(\.requestType) == ["", "", "Limit"])
            #expect(listed.map(\.responseType) == ["State", "", ""])
            #expect(try await rest.send(.delete, Self.path).status == 405)
        }
    }

    @Test func readAnswersItsTypeAndFailuresKeepTheirCode() async throws {
        try await Self.withVolume { rest in
            let state = try await rest.send(.get, Self.path).value(DemoFeature.State.self)
            #expect(state == DemoFeature.State(volume: "gv0", isEnabled: false))
            #expect(try await rest.send(.get, "/v1/volumes/gv1/demo").status == 404)
        }
    }

    @Test func changeSupportsDryRunAndIsIdempotent() async throws {
        try await Self.withVolume { rest in
            let plan = try await rest.send(.post, Self.path + "/enable?dry-run=true")
            #expect(
                try plan.value(DryRunInfo.self).changes.map(\.text) == ["gv0 would be read-only"])
            #expect(try await Self.options(rest)[DemoFeature.option] == nil)
            let key: HTTPFields = [try #require(HTTPField.Name(idempotencyHeader)): "once"]
            let first = try await rest.send(.post, Self.path + "/enable", headers: key)
            #expect(first.status == 200 && first.body.isEmpty)
            #expect(try await Self.options(rest)[DemoFeature.option] == "on")
            let revision = await rest.store.revision
            let second = try await rest.send(.post, Self.path + "/enable", headers: key)
            #expect(second.status == 200 && second.body.isEmpty)
            #expect(await rest.store.revision == revision)
        }
    }

    @Test func decodesBodiesAndExplainsInvalidOnes() async throws {
        try await Self.withVolume { rest in
            let wrong = try await rest.send(.post, Self.path + "/limit", body: #"{"files":"x"}"#)
            #expect(wrong.status == 400)
            #expect(try Self.message(wrong).contains("files"))
            _ = try await rest.send(.post, Self.path + "/enable")
            let right = try await rest.send(.post, Self.path + "/limit", body: #"{"files":7}"#)
            #expect(right.status == 200)
            let options = try await Self.options(rest)
            #expect(options["user.files"] == "7" && options[DemoFeature.option] == nil)
        }
    }

    @Test func ownedOptionIsRefusedWithItsCommand() async throws {
        try await Self.withVolume { rest in
            let path = "/v1/volumes/gv0/options"
            let requests: [(HTTPRequest.Method, String)] = [
                (.post, #"{"options":{"features.read-only":"on"}}"#),
                (.post, #"{"options":{"read-only":"on"}}"#),
                (.delete, #"{"options":["features.read-only"],"force":true}"#),
            ]
            for (method, body) in requests {
                let answer = try await rest.send(method, path, body: body)
                #expect(answer.status == 400)
                #expect(
                    try Self.message(answer)
                        == "cannot change option features.read-only directly; use "
                        + "glustercli volume demo gv0 enable")
            }
            _ = try await rest.send(.post, Self.path + "/enable")
            let all = try await rest.send(.delete, path, body: #"{"all":true,"force":true}"#)
            #expect(all.status == 200)
            #expect(try await Self.options(rest)[DemoFeature.option] == "on")
        }
    }

    @Test func closedGateRefusesChangesAndAllowsReads() async throws {
        let feature = DemoFeature.part(gate: FeatureGate("demo", schema: 99))
        try await RESTFixture.with(features: [feature]) { rest in
            try await rest.addVolume("gv0", bricksOn: [Self.own])
            #expect(try await rest.send(.get, Self.path).status == 200)
            for path in ["/enable", "/enable?dry-run=true"] {
                #expect(try await rest.send(.post, Self.path + path).status == 409)
            }
        }
    }

    @Test func findingsAppearAsClusterWarnings() async throws {
        try await Self.withVolume { rest in
            let cluster = try await rest.send(.get, "/v1/cluster").value(ClusterInfo.self)
            #expect(cluster.warnings.contains("volume gv0: anybody can write"))
            #expect(cluster.isDegraded)
        }
    }

    @Test func featureFindingsFollowCoreFindings() async throws {
        try await Self.withVolume { rest in
            let before = try await rest.send(.get, "/v1/doctor").value(DoctorInfo.self)
            #expect(before.findings.last { $0.severity == "error" }?.code == "DEMO_OFF")
            _ = try await rest.send(.post, Self.path + "/enable")
            let after = try await rest.send(.get, "/v1/doctor").value(DoctorInfo.self)
            let finding = try #require(after.findings.last)
            #expect(finding.code == "DEMO_OFF" && finding.severity == "warning")
            #expect(finding.kind == "volume" && finding.name == "gv0")
            #expect(after.checks == before.checks)
        }
    }

    @Test(arguments: [
        ("volumes/gv0", "cluster.brick-multiplex", "it is a cluster option"),
        ("volumes/gv0", "no.such-option", "unknown option"),
        ("cluster", "no.such-option", "unknown option"),
        ("cluster", "network.ping-timeout", "is set per volume"),
    ])
    func resetOfAWrongOptionIsRefused(scope: String, key: String, hint: String) async throws {
        try await Self.withVolume { rest in
            let answer = try await rest.send(
                .delete, "/v1/\(scope)/options", body: #"{"options":["\#(key)"]}"#)
            #expect(answer.status == 400)
            #expect(try Self.message(answer).contains(hint))
        }
    }
}
