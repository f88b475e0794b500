import Foundation
import StoreSchema
import TemporaryFolder
import Testing

@testable import StoreService

@Suite struct SchemaFileTests {
    @Test func storesTheLastSeenSchema() throws {
        try TemporaryFolder.with { directory in
            let file = SchemaFile(stateDirectory: directory)
            for schema in [2, 2, 3] { file.note(schema) }
            let text = try String(contentsOfFile: directory + "/schema", encoding: .utf8)
            #expect(text == "3\n")
        }
    }

    /// The package's preinst script compares the file with a hard-coded schema number.
    @Test func preinstSchemaMatchesTheBuild() throws {
        let root = URL(filePath: #filePath).pathComponents.dropLast(5).dropFirst()
        let path = "/" + root.joined(separator: "/") + "/packaging/debian/gd2.preinst"
        let script = try String(contentsOfFile: path, encoding: .utf8)
        #expect(script.contains("\nreads=\(SuiteBuild.current.newest)\n"))
    }
}
