import StoreAPI
import Synchronization

/// The last view of a mirror that a program has finished acting on. The program's state dump
/// reports its revision, so that a caller can wait until a change has taken effect.
public final class AppliedView: Sendable {
    private let last = Mutex<(number: UInt64, revision: Int64, identity: StoreIdentity?)?>(nil)

    public init() {}

    public func record(_ view: MirrorView) {
        last.withLock { $0 = (view.number, view.revision, view.identity) }
    }

    /// True once the program has acted on a view of the same cluster and epoch, unless the store
    /// has since gone back to a lower revision.
    public func hasEpoch(of view: MirrorView) -> Bool {
        last.withLock { view.continues($0?.identity, from: $0?.revision ?? 0) }
    }

    /// Returns the summary of the mirror's `newest` view, followed by the applied revision.
    public func summary(of newest: MirrorView) -> [String] {
        let applied = last.withLock { $0 }
        // A revision that changes none of the mirrored keys needs no action.
        let revision = applied?.number == newest.number ? newest.revision : applied?.revision ?? 0
        return newest.summary + ["applied-revision \(revision)"]
    }
}
