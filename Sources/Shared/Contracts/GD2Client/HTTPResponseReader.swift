/// Reads one HTTP/1.1 response (RFC 9112) to a request other than HEAD or CONNECT.
struct HTTPResponseReader {
    struct Response: Equatable {
        var status: Int
        /// The first value of each header. The names are in lower case.
        var headers: [String: String] = [:]
        var body: [UInt8] = []
    }

    enum Failure: Error, Equatable, CustomStringConvertible {
        case truncated
        case malformed
        case tooLong

        var description: String {
            switch self {
            case .truncated: "the connection closed before the response was complete"
            case .malformed: "the response is not valid HTTP"
            case .tooLong: "the response is too large"
            }
        }
    }

    /// The limit on the status lines and headers together, and on a chunk's size line.
    static let headBytes = 1 << 20

    private let bodyBytes: Int
    private let receive: () throws -> [UInt8]
    private var buffer: [UInt8] = []
    private var position = 0
    private var headBytesLeft = headBytes

    /// `receive` waits for more bytes, and returns none when the connection has closed.
    init(bodyBytes: Int, receive: @escaping () throws -> [UInt8]) {
        self.bodyBytes = bodyBytes
        self.receive = receive
    }

    /// Follows the rules for the length of the body in RFC 9112, section 6.3.
    mutating func response() throws -> Response {
        var response = try head()
        while response.status < 200 { response = try head() }
        if response.status == 204 || response.status == 304 { return response }
        if let coding = response.headers["transfer-encoding"] {
            guard coding.lowercased() == "chunked" else { throw Failure.malformed }
            try readChunks(into: &response.body)
        } else if let length = response.headers["content-length"] {
            try read(Self.number(Array(length.utf8)[...], radix: 10), into: &response.body)
        } else {
            while try fill() { try read(buffer.count - position, into: &response.body) }
        }
        return response
    }

    private mutating func head() throws -> Response {
        let first = try line()
        guard first.starts(with: "HTTP/1.".utf8), first.count >= 12, first[8] == UInt8(ascii: " "),
            first.count == 12 || first[12] == UInt8(ascii: " ")
        else { throw Failure.malformed }
        var response = Response(status: try Self.number(first[9..<12], radix: 10))
        while case let field = try line(), !field.isEmpty {
            guard let colon = field.firstIndex(of: UInt8(ascii: ":")), colon > 0 else {
                throw Failure.malformed
            }
            let name = String(decoding: field[..<colon], as: UTF8.self).lowercased()
            guard response.headers[name] == nil else { continue }
            response.headers[name] = String(
                decoding: Self.trimmed(field[(colon + 1)...]), as: UTF8.self)
        }
        return response
    }

    /// Leaves the trailers unread, because the connection is not used again.
    private mutating func readChunks(into body: inout [UInt8]) throws {
        while true {
            headBytesLeft = Self.headBytes
            let size = Self.trimmed(try line().prefix { $0 != UInt8(ascii: ";") })
            let count = try Self.number(size, radix: 16)
            guard count > 0 else { return }
            try read(count, into: &body)
            guard try line().isEmpty else { throw Failure.malformed }
        }
    }

    private mutating func read(_ count: Int, into body: inout [UInt8]) throws {
        guard count <= bodyBytes - body.count else { throw Failure.tooLong }
        var left = count
        while left > 0 {
            guard try fill() else { throw Failure.truncated }
            let part = min(left, buffer.count - position)
            body += buffer[position..<position + part]
            position += part
            left -= part
        }
    }

    /// Returns the next line without its line ending.
    private mutating func line() throws -> [UInt8] {
        var line: [UInt8] = []
        while try fill() {
            guard headBytesLeft > 0 else { throw Failure.tooLong }
            let byte = buffer[position]
            position += 1
            headBytesLeft -= 1
            if byte == UInt8(ascii: "\n") {
                if line.last == UInt8(ascii: "\r") { line.removeLast() }
                return line
            }
            line.append(byte)
        }
        throw Failure.truncated
    }

    /// Returns false if all bytes have been read and the connection has closed.
    private mutating func fill() throws -> Bool {
        if position == buffer.count { (buffer, position) = (try receive(), 0) }
        return position < buffer.count
    }

    private static func number(_ digits: ArraySlice<UInt8>, radix: Int) throws -> Int {
        // Int's initializer would accept a sign.
        guard let first = digits.first, first >= UInt8(ascii: "0"),
            let number = Int(String(decoding: digits, as: UTF8.self), radix: radix)
        else { throw Failure.malformed }
        return number
    }

    private static func trimmed(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let isBlank = { (byte: UInt8) in byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
        var rest = bytes.drop(while: isBlank)
        while let last = rest.last, isBlank(last) { rest.removeLast() }
        return rest
    }
}
