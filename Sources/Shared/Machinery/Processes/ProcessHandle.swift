import CLinux
import Glibc
import HostSystem

func errorText(_ code: Int32) -> String { String(cString: strerror(code)) }

/// A reference to a process. It uses a pidfd, so it is safe against PID reuse.
public struct ProcessHandle: Sendable {
    public let pid: Int32
    private let descriptor: Int32

    /// Returns nil if the process no longer exists.
    public init?(pid: Int32) {
        descriptor = logged("pidfd_open", "process \(pid)", gd2_pidfd_open(pid))
        guard descriptor >= 0 else { return nil }
        self.pid = pid
    }

    @discardableResult
    public func signal(_ number: Int32) -> Bool {
        logged("pidfd_send_signal", "process \(pid)", gd2_pidfd_signal(descriptor, number)) == 0
    }

    /// Signals a process without keeping a handle to it.
    public static func signalOnce(_ number: Int32, pid: Int32) {
        guard let handle = ProcessHandle(pid: pid) else { return }
        handle.signal(number)
        close(handle.descriptor)
    }

    /// Reaps a child in the background when it exits, so that it does not remain a zombie.
    public static func reap(_ pid: Int32) {
        guard let descriptor = ProcessHandle(pid: pid)?.descriptor else { return }
        ExitPoller.shared.add(descriptor) {
            waitpid(pid, nil, WNOHANG)
            close(descriptor)
        }
    }

    /// Waits for the process to exit, and releases the handle. The returned text includes the exit
    /// status if the process is our child. Returns nil if the task is cancelled, in which case the
    /// process keeps running.
    public func waitForExit() async -> String? {
        let (ends, continuation) = AsyncStream.makeStream(of: String.self)
        let (descriptor, pid) = (descriptor, pid)
        // pidfds are pollable, but NIO polls only sockets and pipes.
        ExitPoller.shared.add(descriptor) {
            var status: Int32 = 0
            let reaped = waitpid(pid, &status, WNOHANG)
            continuation.yield(reaped == pid ? Self.text(status) : "process exited")
            continuation.finish()
        }
        for await end in ends {
            close(descriptor)
            return end
        }
        return nil
    }

    private static func text(_ status: Int32) -> String {
        let signal = status & 0x7f
        return signal == 0
            ? "process exited with status \((status >> 8) & 0xff)"
            : "process was killed by signal \(signal)"
    }
}
