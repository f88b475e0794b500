public import GD2Error

/// The body of every error response.
///
/// Follows gd2-api 1.2.
public struct ErrorResponse: Hashable, Sendable, Codable {
    /// One error.
    public struct Entry: Hashable, Sendable, Codable {
        /// 2 if a step of a transaction failed on a node, and 1 for any other error.
        public var code: Int
        /// Human-readable description of the error.
        public var message: String
        /// Machine-readable details, such as `job`, `step` or `peer-id`. Absent if there are none.
        public var fields: [String: String]?

        public init(code: Int = 1, message: String, fields: [String: String]? = nil) {
            self.code = code
            self.message = message
            self.fields = fields
        }
    }

    /// The errors that occurred.
    public var errors: [Entry]

    public init(errors: [Entry]) { self.errors = errors }

    public init(_ error: GD2Error) {
        let step = error.fields["step"] != nil
        errors = [
            Entry(
                code: step ? 2 : 1, message: Self.shortened(error.message),
                fields: error.fields.isEmpty ? nil : error.fields.mapValues(Self.shortened))
        ]
    }

    /// Removes the middle of a long message. A message may quote a megabyte of input, and the
    /// explanation comes before or after the quotation.
    private static func shortened(_ text: String) -> String {
        guard text.utf8.count > messageBytesMax else { return text }
        let half = messageBytesMax / 8
        // Count bytes, because one character can have a megabyte of combining marks.
        let (start, end) = (text.utf8.prefix(half), text.utf8.suffix(half))
        return String(decoding: start, as: UTF8.self) + " … " + String(decoding: end, as: UTF8.self)
    }

    private static let messageBytesMax = 8_192
}

extension ErrorCode {
    /// The HTTP status for this code. This is the only mapping between the two.
    public var httpStatus: Int {
        switch self {
        case .invalid: 400
        case .unauthenticated: 401
        case .notAllowed: 403
        case .notFound: 404
        case .conflict: 409
        case .preconditionFailed: 412
        case .tooLarge: 413
        case .dependency: 424
        case .tooManyRequests: 429
        case .internal: 500
        case .unavailable: 503
        case .timedOut: 504
        }
    }

    /// The inverse of ``httpStatus``.
    public init(httpStatus: Int) {
        let exact = Self.allCases.first { $0.httpStatus == httpStatus }
        self = exact ?? ((400..<500).contains(httpStatus) ? .invalid : .internal)
    }
}

/// An error field of `GET /ready`. It is present while the node is still starting.
public let startingField = "starting"
