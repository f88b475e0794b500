package import GD2Error

/// The exit statuses of `glustercli`, by kind of error. Scripts rely on these numbers.
package enum ExitStatus: Int32, CaseIterable, Sendable {
    case done = 0
    case failed = 1
    case usage = 2
    /// A dry run found something to change.
    case changesPending = 3
    case notAllowed = 4
    case notFound = 5
    case conflict = 6
    /// The same command may work later.
    case unavailable = 7

    /// After Ctrl-C, as in shells: 128 plus SIGINT's number.
    package static let interrupted: Int32 = 130

    /// A one-line list of all exit statuses, for the help text.
    package static let summary =
        "Exit status: "
        + allCases.map { "\($0.rawValue) \($0.meaning)" }.joined(separator: ", ") + "."

    private var meaning: String {
        switch self {
        case .done: "success"
        case .failed: "failed"
        case .usage: "invalid usage or value"
        case .changesPending: "changes pending (--dry-run)"
        case .notAllowed: "not allowed"
        case .notFound: "not found"
        case .conflict: "conflict with the current state"
        case .unavailable: "unavailable or timed out"
        }
    }

    package init(_ code: ErrorCode) {
        self =
            switch code {
            case .invalid: .usage
            case .unauthenticated, .notAllowed: .notAllowed
            case .notFound: .notFound
            case .conflict, .dependency, .preconditionFailed: .conflict
            case .unavailable, .timedOut, .tooManyRequests: .unavailable
            case .tooLarge, .internal: .failed
            }
    }
}
