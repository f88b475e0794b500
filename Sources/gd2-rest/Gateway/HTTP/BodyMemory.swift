import GD2Error
import Synchronization

/// Limits the total memory for request bodies. Small bodies have their own budget, so that a few
/// large bodies cannot block small changes.
final class BodyMemory: Sendable {
    private struct Taken {
        var small = 0
        var large = 0

        /// The budget that a body of this size counts against.
        subscript(of bytes: Int) -> Int {
            get { bytes <= Limits.smallBodyBytes ? small : large }
            set {
                if bytes <= Limits.smallBodyBytes { small = newValue } else { large = newValue }
            }
        }
    }

    private let taken = Mutex(Taken())
    private let limit: Int

    /// `limit` is in bytes, and applies separately to large and small bodies.
    init(atMost limit: Int = Limits.bodiesBytes) { self.limit = limit }

    /// Resizes a reservation from `before` to `bytes`. Returns false if that would exceed the
    /// limit.
    fileprivate func take(_ bytes: Int, insteadOf before: Int) -> Bool {
        taken.withLock { taken in
            var next = taken
            next[of: before] -= before
            next[of: bytes] += bytes
            // Shrinking always succeeds.
            guard bytes < before || (next.small <= limit && next.large <= limit) else {
                return false
            }
            taken = next
            return true
        }
    }
}

/// The memory that is reserved for one body.
struct BodyMemoryLease {
    private let budget: BodyMemory
    private var bytes = 0

    init(of budget: BodyMemory) { self.budget = budget }

    /// Reserves memory. Call this before reading that many bytes of the body.
    mutating func grow(to bytes: Int) throws(GD2Error) {
        guard bytes > self.bytes else { return }
        guard budget.take(bytes, insteadOf: self.bytes) else {
            throw GD2Error(
                .unavailable,
                "gd2-rest has reached its memory limit for request bodies; try again in a moment")
        }
        self.bytes = bytes
    }

    mutating func giveBack() {
        _ = budget.take(0, insteadOf: bytes)
        bytes = 0
    }
}
