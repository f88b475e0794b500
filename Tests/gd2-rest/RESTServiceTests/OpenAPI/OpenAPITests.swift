import Features
import FoundationEssentials
import GlusterModel
import HTTPTypes
import Testing

@testable import RESTService

@Suite struct OpenAPITests {
    private static let folder = URL(filePath: #filePath).deletingLastPathComponent()
    private static let checkedIn = folder.appending(path: "../../../../docs/openapi.json")
    private static let released = folder.appending(path: "released.json")

    private static func document(_ file: URL, _ change: (String) -> String = { $0 }) throws
        -> JSONValue
    {
        let text = change(try String(contentsOf: file, encoding: .utf8))
        return try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
    }

    @Test func checkedInDocumentIsTheServedOne() async throws {
        try await RESTFixture.with(features: Features.all) { rest in
            let served = try await rest.send(.get, "/v1/openapi.json")
            try #require(served.status == 200, "\(String(decoding: served.body, as: UTF8.self))")
            if ProcessInfo.processInfo.environment["WRITE_OPENAPI"] != nil {
                try served.body.write(to: Self.checkedIn)
            }
            #expect(try Data(contentsOf: Self.checkedIn) == served.body, "run make openapi")
        }
    }

    @Test func clientsOfTheLastReleaseKeepWorking() throws {
        // Under "Incompatible" in CHANGELOG.md.
        let announced: Set = [
            "BrickStatus.online is optional now", "BrickStatus.size is optional now",
        ]
        let changes = try BreakingChanges(
            old: Self.document(Self.released), new: Self.document(Self.checkedIn))
        #expect(changes.all == announced)
    }

    @Test(arguments: [
        ("/v1/doctor", "/v1/health", "get /v1/doctor is gone"),
        ("snap-list", "snaps", "VolumeInfo.snap-list is gone"),
        ("peerid", "peer", "BrickReq.peer is required now"),
        ("integer", "string", "BrickStatus.port has another type"),
        ("Stopped", "Halted", "VolumeInfoState: one side lacks Halted"),
        ("201", "200", "post /v1/volumes lost status 201"),
        ("wait", "seconds", "get /v1/jobs/{job} lost a parameter"),
    ])
    func breakingChangeIsFound(old: String, new: String, finding: String) throws {
        let changed = try Self.document(Self.released) {
            $0.split(separator: "\"", omittingEmptySubsequences: false).map {
                $0 == old ? new[...] : $0
            }.joined(separator: "\"")
        }
        #expect(
            try BreakingChanges(old: Self.document(Self.released), new: changed).all.contains(
                finding))
    }

    @Test func schemaFollowsTheType() throws {
        struct Sample: Decodable {
            var name: String
            var note: String?
            var flags: [Bool]?
        }
        let schemas = Schemas()
        _ = try schemas.schema(of: Sample.self)
        let schema = try #require(schemas.named.values.first)
        #expect(schema["required"] == ["name"])
        #expect(schema["properties"]["note"] == ["type": "string"])
        #expect(schema["properties"]["flags"] == ["type": "array", "items": ["type": "boolean"]])
    }
}
