public import GD2Error

/// Why a transaction is rolled back, or why it cannot continue right now.
public enum Cause: Hashable, Sendable {
    /// `step` failed. If `step` is nil, the commit was rejected.
    case failed(ErrorCode, String, step: Int? = nil)
    /// A user or client address cancelled it.
    case cancelled(by: String)
    /// The gd2-rest that was running it died or lost its connection to the store.
    case coordinatorLost
}

extension Cause: CustomStringConvertible {
    public var description: String { text }
}

/// The journal stores a cause twice: as a string, for compatibility with the first version, and as
/// an object with separate fields.
extension Cause: Codable {
    private enum Key: String, CodingKey { case code, message, step, cancelledBy, coordinatorLost }

    private static let cancelMark = "cancelled: cancelled by "
    private static let lostMark = "its coordinator died"

    /// `conflict/2: the directory is not empty`
    public var text: String {
        switch self {
        case .failed(let code, let message, let step):
            "\(code.rawValue)\(step.map { "/\($0)" } ?? ""): \(message)"
        case .cancelled(let user): Self.cancelMark + user
        case .coordinatorLost: Self.lostMark
        }
    }

    /// Parses the format of ``text``. Any other string becomes an internal failure.
    public init(text: String) {
        if text == Self.lostMark {
            self = .coordinatorLost
        } else if text.hasPrefix(Self.cancelMark) {
            self = .cancelled(by: String(text.dropFirst(Self.cancelMark.count)))
        } else {
            self = Self.failure(text) ?? .failed(.internal, text)
        }
    }

    private static func failure(_ text: String) -> Cause? {
        guard let colon = text.firstIndex(of: ":"), text[colon...].hasPrefix(": ") else {
            return nil
        }
        let head = text[..<colon].split(separator: "/")
        guard let code = head.first.flatMap({ ErrorCode(rawValue: String($0)) }) else { return nil }
        return .failed(
            code, String(text[colon...].dropFirst(2)), step: head.count == 2 ? Int(head[1]) : nil)
    }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Key.self)
        if let user = try container.decodeIfPresent(String.self, forKey: .cancelledBy) {
            self = .cancelled(by: user)
        } else if try container.decodeIfPresent(Bool.self, forKey: .coordinatorLost) == true {
            self = .coordinatorLost
        } else {
            self = .failed(
                try container.decode(ErrorCode.self, forKey: .code),
                try container.decode(String.self, forKey: .message),
                step: try container.decodeIfPresent(Int.self, forKey: .step))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        switch self {
        case .failed(let code, let message, let step):
            try container.encode(code, forKey: .code)
            try container.encode(message, forKey: .message)
            try container.encodeIfPresent(step, forKey: .step)
        case .cancelled(let user): try container.encode(user, forKey: .cancelledBy)
        case .coordinatorLost: try container.encode(true, forKey: .coordinatorLost)
        }
    }
}
