import Synchronization

/// Whether a server's connections still accept new calls.
public final class CallGate: Sendable {
    private let closed = Atomic(false)

    public init() {}

    public var isClosed: Bool { closed.load(ordering: .relaxed) }

    public func close() { closed.store(true, ordering: .relaxed) }
}
