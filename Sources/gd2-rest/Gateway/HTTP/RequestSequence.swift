/// Tracks a connection's pending requests, and whether it closes after a response.
///
/// A response such as 401, 413 or 503 can be sent before its request has fully arrived. The
/// remainder could be gigabytes, so such a response is the last one on its connection.
struct RequestSequence {
    /// For each pending request, whether it is a HEAD request.
    private var unanswered: [Bool] = []
    private var isComing = false
    private var isLast = false
    /// Whether further input is discarded, because the last request or response has passed.
    private(set) var isOver = false

    /// What happens to the connection after a response.
    enum Rest: Equatable {
        case nothing
        /// The connection closes. Unless `isWhole`, more of the last request may still arrive.
        case end(isWhole: Bool)
    }

    /// Whether exactly one request is pending. Otherwise an interim response could interleave with
    /// another response.
    var isAlone: Bool { unanswered.count == 1 }

    var isAnswered: Bool { unanswered.isEmpty }

    /// Whether the current response must have no body, regardless of its headers.
    var answersHead: Bool { unanswered.first ?? false }

    /// Records the start of a request. Returns false if the connection closes before it.
    mutating func begin(isHead: Bool, keepsAlive: Bool) -> Bool {
        guard !isLast else {
            isOver = true
            return false
        }
        unanswered.append(isHead)
        isComing = true
        isLast = !keepsAlive
        return true
    }

    /// Records that the newest request has fully arrived.
    mutating func end() { isComing = false }

    /// Records the start of a response. Returns whether the connection closes after it.
    mutating func answer() -> Bool {
        guard isAlone else { return false }
        if isComing { isLast = true }
        return isLast
    }

    /// Records that a response has been sent.
    mutating func answered() -> Rest {
        guard !unanswered.isEmpty else { return .nothing }
        unanswered.removeFirst()
        guard isLast, unanswered.isEmpty else { return .nothing }
        isOver = true
        return .end(isWhole: !isComing)
    }
}
