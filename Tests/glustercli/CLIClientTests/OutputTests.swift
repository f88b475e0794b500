import GlusterModel
import Testing

@testable import CLIClient

@Suite struct OutputTests {
    private static let volume: JSONValue = [
        "name": "no", "options": ["a.b": "10", "a": "x: \"y\"\n"], "empty": [],
        "sets": [["bricks": [["path": "/a", "port": 1], ["path": "/b"]]]],
    ]

    @Test func quotesAmbiguousStringsInYAML() {
        let expected = #"""
            empty: []
            name: "no"
            options:
              a: "x: \"y\"\u000a"
              a.b: "10"
            sets:
              - bricks:
                  - path: /a
                    port: 1
                  - path: /b

            """#
        #expect(YAML.text(Self.volume) == expected)
    }

    @Test func selectsFieldsInListsAndDottedKeys() {
        let selection = FieldSelection(
            ["NAME", "options.a.b", "sets.bricks.path", "nam"], of: [Self.volume])
        #expect(selection.rows == [["no", "10", "/a,/b", "-"]])
        #expect(
            selection.warning?.hasSuffix(
                "no field nam; available fields: empty, name, options, sets") == true)
        #expect(FieldSelection(["name"], of: Self.volume).value == ["name": "no"])
        #expect(FieldSelection(["name"], of: []).warning == nil)
    }
}
