import Synchronization

/// Tracks which local programs are watching the store. Each one watches for as long as it runs.
final class LocalPrograms: Sendable {
    private struct Follower {
        var streams = 0
        var lastSeen: ContinuousClock.Instant
    }

    /// The programs that run alongside gd2-store. A witness has none.
    private let expected: [String]
    private let began: ContinuousClock.Instant
    private let followers = Mutex<[String: Follower]>([:])

    init(isWitness: Bool, began: ContinuousClock.Instant = .now) {
        expected = isWitness ? [] : ["gd2-brickd", "gd2-pmap", "gd2-rest"]
        self.began = began
    }

    func running(at now: ContinuousClock.Instant = .now) -> Duration { now - began }

    /// Records that `program` opened (1) or closed (-1) a stream.
    func count(_ program: String, _ streams: Int, at now: ContinuousClock.Instant = .now) {
        followers.withLock {
            $0[program, default: Follower(lastSeen: now)].streams += streams
            $0[program]?.lastSeen = now
        }
    }

    /// Returns the programs that have had no stream for ``Limits/programAway``.
    func unreachable(at now: ContinuousClock.Instant = .now) -> [String] {
        followers.withLock { followers in
            expected.filter { program in
                guard let follower = followers[program] else {
                    return now - began >= Limits.programAway
                }
                return follower.streams == 0 && now - follower.lastSeen >= Limits.programAway
            }
        }
    }
}
