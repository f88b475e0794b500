/// One `volume … end-volume` block.
public struct Xlator: Hashable, Sendable {
    public struct Option: Hashable, Sendable {
        public var key: String
        public var value: String

        public init(_ key: String, _ value: String) {
            self.key = key
            self.value = value
        }
    }

    public var name: String
    /// `category/name`.
    public var type: String
    /// In insertion order. The volfile text lists them in reverse, as GD1 does.
    public private(set) var options: [Option] = []
    public var subvolumes: [String]

    public init(_ name: String, _ type: String, subvolumes: [String] = []) {
        self.name = name
        self.type = type
        self.subvolumes = subvolumes
    }

    /// Replacing a value keeps the option's position.
    public subscript(key: String) -> String? {
        get { options.first { $0.key == key }?.value }
        set {
            let index = options.firstIndex { $0.key == key }
            switch (index, newValue) {
            case (let index?, let value?): options[index].value = value
            case (nil, let value?): options.append(Option(key, value))
            case (let index?, nil): options.remove(at: index)
            case (nil, nil): break
            }
        }
    }
}

/// A graph of xlators, children first, the top one last.
public struct Volfile: Hashable, Sendable {
    public var xlators: [Xlator]

    public init(xlators: [Xlator] = []) { self.xlators = xlators }

    public var top: Xlator? { xlators.last }

    /// The text that GlusterFS's parser (graph.y) reads.
    public var text: String {
        var text = ""
        for xlator in xlators {
            text += "volume \(xlator.name)\n    type \(xlator.type)\n"
            for option in xlator.options.reversed() {
                guard let value = Self.safe(option.value) else { continue }
                text += "    option \(option.key) \(value)\n"
            }
            if !xlator.subvolumes.isEmpty {
                text += "    subvolumes \(xlator.subvolumes.joined(separator: " "))\n"
            }
            text += "end-volume\n\n"
        }
        return text
    }
}

extension Volfile {
    /// Removes anything that could terminate the value, start a new line, run as a command or parse
    /// as a keyword (graph.l), in case it passed input validation. Returns nil if no usable value
    /// remains.
    static func safe(_ value: String) -> String? {
        let safe = value.filter { letter in
            letter.utf8.allSatisfy { $0 > 0x20 && $0 != 0x7f && !"`\"'\\#".utf8.contains($0) }
        }
        return safe.isEmpty || keywords.contains(safe) ? nil : safe
    }

    private static let keywords: Set<String> = [
        "volume", "type", "option", "subvolumes", "subvolumeS", "end-volume",
    ]
}

public enum VolfileError: Error, Equatable, CustomStringConvertible {
    case line(Int, String)

    public var description: String {
        switch self {
        case .line(let number, let why): "line \(number): \(why)"
        }
    }
}

extension Volfile {
    /// Reads a volfile's text.
    public init(parsing text: String) throws(VolfileError) {
        xlators = []
        var current: Xlator?
        var options: [Xlator.Option] = []
        let lines = text.allLines
        for (index, line) in lines.enumerated() {
            let fields = line.split(separator: " ", omittingEmptySubsequences: true)
            guard let word = fields.first, !word.hasPrefix("#") else { continue }
            switch word {
            case "volume" where fields.count == 2 && current == nil:
                current = Xlator(String(fields[1]), "")
                options = []
            case "type" where fields.count == 2 && current != nil:
                current?.type = String(fields[1])
            case "option" where fields.count >= 3 && current != nil:
                let value = fields[2...].joined(separator: " ")
                options.append(.init(String(fields[1]), value))
            case "subvolumes" where fields.count >= 2 && current != nil:
                current?.subvolumes = fields[1...].map(String.init)
            case "end-volume" where fields.count == 1:
                guard var xlator = current else {
                    throw .line(index + 1, "end-volume without a matching volume")
                }
                guard !xlator.type.isEmpty else {
                    throw .line(index + 1, "volume \(xlator.name) has no type")
                }
                for option in options.reversed() { xlator[option.key] = option.value }
                xlators.append(xlator)
                current = nil
            default: throw .line(index + 1, "unexpected \"\(line)\"")
            }
        }
        guard current == nil else {
            throw .line(lines.count, "missing end-volume at the end of the file")
        }
    }
}
