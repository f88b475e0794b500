import CLinux
import Glibc

/// Wakes a thread that is blocked in poll(2). The thread must include ``descriptor`` in its poll
/// set.
public final class PollWaker: Sendable {
    /// Readable between ``wake()`` and ``clear()``. Negative if the process ran out of descriptors;
    /// poll(2) ignores negative descriptors.
    public let descriptor: Int32
    private static let timeoutMs: Int32 = 50

    public init() { descriptor = gd2_eventfd() }

    deinit { if descriptor >= 0 { close(descriptor) } }

    /// The timeout for poll(2): infinite, or 50 ms if there is no descriptor to wake the thread.
    public var timeoutMs: Int32 { descriptor < 0 ? Self.timeoutMs : -1 }

    public func wake() {
        var one: UInt64 = 1
        _ = write(descriptor, &one, 8)
    }

    public func clear() {
        var count: UInt64 = 0
        _ = read(descriptor, &count, 8)
    }
}
