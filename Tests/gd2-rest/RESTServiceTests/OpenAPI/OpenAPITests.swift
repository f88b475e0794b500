import Feature
import FeatureControl
import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import Testing

@Suite struct OpenAPITests {
    private static let directory = URL(filePath: #filePath).deletingLastPathComponent()
    private static let root = directory.appending(path: "../../../..")
    private static let checkedIn = root.appending(path: "docs/openapi.json")
    private static let released = directory.appending(path: "released.json")
    /// Decoded once, because that takes seconds.
    private static let current = Result { try document(checkedIn) }

    private static func document(_ file: URL, _ change: (String) -> String = { $0 }) throws
        -> JSONValue
    {
        let text = change(try String(contentsOf: file, encoding: .utf8))
        return try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
    }

    private static func operations(_ document: JSONValue) -> [JSONValue] {
        document["paths"].members.values.flatMap(\.members.values)
    }

    @Test func checkedInDocumentIsTheServedOne() async throws {
        try await RESTFixture.with(features: ControlPart.features) { rest in
            let document = try OpenAPIDocument(
                rest.routes, comments: DocComments(package: Self.root))
            let generated = Data(try document.text().utf8)
            guard ProcessInfo.processInfo.environment["WRITE_OPENAPI"] == nil else {
                // gd2-rest embeds the file, so it serves the new one only after the next build.
                return try generated.write(to: Self.checkedIn)
            }
            let checkedIn = try Data(contentsOf: Self.checkedIn)
            #expect(checkedIn == generated, "run make openapi")
            let served = try await rest.send(.get, "/v1/openapi.json")
            try #require(served.status == 200, "\(String(decoding: served.body, as: UTF8.self))")
            #expect(served.body == checkedIn, "gd2-rest was built with another docs/openapi.json")
        }
    }

    @Test func everyOperationAndQueryParameterHasASummary() throws {
        let operations = Self.operations(try Self.current.get())
        #expect(!operations.isEmpty)
        for operation in operations {
            let name = operation["operationId"].text
            #expect(!operation["summary"].text.isEmpty, "\(name) needs a summary")
            for parameter in operation["parameters"].elements where parameter["in"] == "query" {
                #expect(
                    !parameter["description"].text.isEmpty,
                    "\(parameter["name"].text) of \(name) needs a summary")
            }
        }
    }

    @Test func everyTypeAndPropertyHasADescription() throws {
        let schemas = try Self.current.get()["components"]["schemas"].members
        #expect(!schemas.isEmpty)
        for (name, schema) in schemas {
            let parts = schema["properties"].members.map { ("\(name).\($0.key)", $0.value) }
            for (place, part) in [(name, schema)] + parts {
                let text = part["description"].text
                #expect(!text.isEmpty, "\(place) needs a doc comment")
                #expect(!text.contains("``"), "\(place) must use JSON names, not symbols")
            }
        }
    }

    /// The typed client and the handlers take a path's parameters as a `String` or a pair.
    @Test func noRouteHasMoreThanTwoPathParameters() throws {
        for operation in Self.operations(try Self.current.get()) {
            let count = operation["parameters"].elements.count { $0["in"] == "path" }
            #expect(count <= 2, "\(operation["operationId"].text)")
        }
    }

    @Test func clientsOfTheLastReleaseKeepWorking() throws {
        // Under "Incompatible" in CHANGELOG.md.
        let announced: Set<String> = []
        let changes = try BreakingChanges(
            old: Self.document(Self.released), new: Self.current.get())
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

    @Test func newlyRequiredBodyIsBreakingButNewDescriptionIsNot() {
        func document(required: Bool, _ description: String) -> JSONValue {
            let operation: JSONValue = [
                "operationId": "A", "requestBody": ["required": .bool(required)],
                "parameters": [["name": "force", "description": .string(description)]],
            ]
            return ["paths": ["/a": ["post": operation]]]
        }
        let changes = BreakingChanges(
            old: document(required: false, "Old."), new: document(required: true, "New."))
        #expect(changes.all == ["post /a needs a body"])
    }

    @Test func commentsAreFoundByJSONName() {
        let source = """
            /// An outer
            /// type.
            ///
            /// A note for maintainers.
            public struct Outer: Codable {
                /// An inner type.
                public struct Inner: Codable {
                    /// The inner name.
                    public var title: String

                    enum CodingKeys: String, CodingKey { case title = "name" }
                }

                /// The outer name.
                public var name: String
                public var plain: Int
                /// True if open.
                public var isOpen = false

                public init() {
                    let name = ""
                }

                enum CodingKeys: String, CodingKey {
                    case name, plain
                    case isOpen = "open"
                }
            }

            /// Not the type's comment.
            extension Outer {}
            """
        let comments = DocComments(sources: [source])
        #expect(comments.types == ["Outer": "An outer type.", "OuterInner": "An inner type."])
        #expect(comments.property("name", of: "OuterInner") == "The inner name.")
        #expect(comments.property("name", of: "Outer") == "The outer name.")
        #expect(comments.property("open", of: "Outer") == "True if open.")
        #expect(comments.property("plain", of: "Outer") == nil)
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
