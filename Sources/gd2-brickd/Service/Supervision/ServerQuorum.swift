/// Whether this node can reach enough nodes to run bricks that require server quorum.
enum ServerQuorum: Hashable, Sendable {
    case met
    /// Not counted yet, or missing for a short time, as while a peer's gd2-store restarts.
    case doubtful
    case lost

    func allows(isRunning: Bool) -> Bool {
        switch self {
        case .met: true
        case .doubtful: isRunning
        case .lost: false
        }
    }
}
