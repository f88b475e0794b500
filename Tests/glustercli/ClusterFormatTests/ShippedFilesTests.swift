import FoundationEssentials
import GlusterModel
import Testing

@testable import ClusterFormat

@Suite struct ShippedFilesTests {
    @Test(arguments: ["office", "vms", "containers"])
    func exampleIsValid(name: String) throws {
        let text = try projectFile("packaging/examples/\(name).yaml")
        #expect(outcome(text) == "accepted")
    }

    @Test func schemaHasExactlyTheKeysOfTheFormat() throws {
        let text = try projectFile("packaging/cluster.schema.json")
        let schema = try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
        let different = Set(keys(of: schema)).symmetricDifference(FileKeys.file.keys)
        #expect(different.isEmpty)
    }

    @Test func referenceNamesEveryKey() throws {
        let page = try projectFile("docs/operators/cluster-file.md")
        let spans: [Substring] = page.split(separator: "`")
        let names: [Substring] = FileKeys.file.keys.joined(separator: ".").split(separator: ".")
        let missing = Set(names).subtracting(spans)
        #expect(missing.isEmpty)
    }

    private func keys(of schema: JSONValue) -> [String] {
        var result: [String] = []
        if let named = schema.members["additionalProperties"] { result = keys(of: named) }
        for (key, value) in schema["properties"].members {
            result.append(key)
            for inner in keys(of: value) { result.append("\(key).\(inner)") }
        }
        return result
    }
}
