import CYaml

/// The events of libyaml's parser (yaml.h, `yaml_parser_parse`).
final class YAMLEvents {
    struct Event {
        enum Kind: Equatable {
            case scalar(String, isPlain: Bool)
            case alias(String)
            case list, map
            /// The end of a list, a map or the file.
            case end
        }

        let kind: Kind
        let line: Int
        var anchor: String?
        var hasTag = false
    }

    // The parser keeps pointers to itself and to the input, so neither may move.
    private let parser: UnsafeMutablePointer<yaml_parser_t>
    private let input: UnsafeMutableBufferPointer<UInt8>

    init(_ bytes: [UInt8]) {
        parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
        // libyaml requires an address even for empty input.
        input = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: bytes.count + 1)
        input.initialize(repeating: 0)
        _ = input.update(fromContentsOf: bytes)
        let status = yaml_parser_initialize(parser)
        precondition(status == 1, "out of memory")
        yaml_parser_set_input_string(parser, input.baseAddress, bytes.count)
    }

    deinit {
        yaml_parser_delete(parser)
        parser.deallocate()
        input.deallocate()
    }

    /// Skips the boundaries of documents.
    func next() throws(Problem) -> Event {
        while true {
            var raw = yaml_event_t()
            guard yaml_parser_parse(parser, &raw) == 1 else { throw syntaxProblem() }
            let converted = Self.convert(raw)
            yaml_event_delete(&raw)
            if let converted { return converted }
        }
    }

    private static func convert(_ raw: yaml_event_t) -> Event? {
        let line = Int(raw.start_mark.line) + 1
        switch raw.type {
        case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT:
            return nil
        case YAML_ALIAS_EVENT:
            return Event(kind: .alias(string(raw.data.alias.anchor) ?? ""), line: line)
        case YAML_SCALAR_EVENT:
            let data = raw.data.scalar
            let bytes = UnsafeMutableBufferPointer<UInt8>(start: data.value, count: data.length)
            let text = String(decoding: bytes, as: UTF8.self)
            let kind = Event.Kind.scalar(text, isPlain: data.style == YAML_PLAIN_SCALAR_STYLE)
            return Event(
                kind: kind, line: line, anchor: string(data.anchor), hasTag: data.tag != nil)
        case YAML_SEQUENCE_START_EVENT:
            let data = raw.data.sequence_start
            return Event(
                kind: .list, line: line, anchor: string(data.anchor), hasTag: data.tag != nil)
        case YAML_MAPPING_START_EVENT:
            let data = raw.data.mapping_start
            return Event(
                kind: .map, line: line, anchor: string(data.anchor), hasTag: data.tag != nil)
        default: return Event(kind: .end, line: line)
        }
    }

    private static func string(_ pointer: UnsafeMutablePointer<UInt8>?) -> String? {
        guard let pointer else { return nil }
        return String(cString: UnsafePointer<UInt8>(pointer))
    }

    private func syntaxProblem() -> Problem {
        let state = parser.pointee
        var message = "invalid YAML"
        if let cause = state.problem { message += ": \(String(cString: cause))" }
        guard state.error != YAML_READER_ERROR else {
            let newlines = input.prefix(state.problem_offset).count { $0 == UInt8(ascii: "\n") }
            return Problem(line: newlines + 1, message: "\(message); save the file as UTF-8 text")
        }
        if let context = state.context {
            message += " \(String(cString: context)) from line \(state.context_mark.line + 1)"
        }
        message += "; indent with spaces, close all brackets, and quote values with punctuation"
        return Problem(line: Int(state.problem_mark.line) + 1, message: message)
    }
}
