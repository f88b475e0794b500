/// An element as `gluster --xml` writes it, indented by two spaces.
struct XML: Sendable {
    var name: String
    var attributes: [(String, String)] = []
    var text = ""
    var children: [XML] = []
    /// Whether the text and child elements are written on one line.
    var isOnOneLine = false

    init(_ name: String, _ text: String) {
        self.name = name
        self.text = text
    }

    init(_ name: String, _ number: some BinaryInteger) { self.init(name, "\(number)") }

    init(_ name: String, _ children: [XML] = []) {
        self.name = name
        self.children = children
    }

    static let declaration = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"

    static func document(_ children: [XML]) -> String {
        declaration + XML("cliOutput", children).written(0)
    }

    func written(_ depth: Int) -> String {
        let margin = String(repeating: "  ", count: depth)
        return margin + inline(children.isEmpty || isOnOneLine ? nil : depth) + "\n"
    }

    /// `depth` is the element's nesting depth if its children go on separate lines, or nil.
    private func inline(_ depth: Int?) -> String {
        let start =
            "<\(name)" + attributes.map { " \($0.0)=\"\(Self.escaped($0.1))\"" }.joined()
        if let depth {
            let inner = children.map { $0.written(depth + 1) }.joined()
            return "\(start)>\n\(inner)\(String(repeating: "  ", count: depth))</\(name)>"
        }
        let inner = Self.escaped(text) + children.map { $0.inline(nil) }.joined()
        return inner.isEmpty ? "\(start)/>" : "\(start)>\(inner)</\(name)>"
    }

    /// XML has no way to write most control characters.
    private static func escaped(_ text: String) -> String {
        text.unicodeScalars.map { scalar in
            switch scalar {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            case "\n", "\t": String(scalar)
            case "\u{7F}", "\u{FFFE}", "\u{FFFF}": "?"
            default: scalar.value < 32 ? "?" : String(scalar)
            }
        }.joined()
    }
}
