import Formats
package import GD2Error
import Glibc
import GlusterModel
import Synchronization

/// The process's standard streams.
package enum StandardStreams {
    /// Opens /dev/null on closed standard streams, so that a file opened later cannot reuse their
    /// descriptors and receive the output. Reading or writing them still fails. Call this first.
    package static func keep() {
        let opposite = [
            (STDIN_FILENO, O_WRONLY), (STDOUT_FILENO, O_RDONLY), (STDERR_FILENO, O_RDONLY),
        ]
        for (number, mode) in opposite where fcntl(number, F_GETFD) == -1 {
            // open(2) uses the lowest free number, which is this one.
            _ = open("/dev/null", mode)
        }
    }

    /// Reads one line from standard input without buffering, so the rest remains for a prompt or
    /// the calling script. Returns nil at end of input or on timeout.
    package static func line(limit: Int = 65_536, waitMs: Int32 = -1) -> String? {
        let line = input(limit: limit, waitMs: waitMs) { $0.last == UInt8(ascii: "\n") }
        return line.isEmpty ? nil : text(of: line)
    }

    /// Like ``line(limit:waitMs:)``, for a password or token. Throws if it cannot be decoded.
    package static func secret(limit: Int = 65_536, waitMs: Int32 = -1) throws(GD2Error) -> String?
    {
        let line = input(limit: limit, waitMs: waitMs, until: SecretText.endsLine)
        guard let decoded = SecretText(line) else {
            throw GD2Error(
                .invalid, "cannot read the secret on standard input: \(SecretText.expectation)")
        }
        return line.isEmpty ? nil : decoded.line
    }

    private static func input(limit: Int, waitMs: Int32, until isComplete: ([UInt8]) -> Bool)
        -> [UInt8]
    {
        var line: [UInt8] = []
        var byte: UInt8 = 0
        while line.count < limit, !isComplete(line) {
            var waiting = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
            guard poll(&waiting, 1, waitMs) > 0, read(STDIN_FILENO, &byte, 1) == 1 else { break }
            line.append(byte)
        }
        return line
    }

    /// Drops the line ending and a byte order mark.
    private static func text(of line: [UInt8]) -> String {
        String(decoding: line, as: UTF8.self).nonEmptyLines.joined(separator: " ")
    }

    /// Whether standard output is a pipe whose reader has closed it (POLLERR of poll(2)).
    package static var isReaderGone: Bool {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        return poll(&output, 1, 0) > 0
    }

    /// Writes all of `text` to standard output. `what` describes the text in error messages.
    package static func write(_ text: String, as what: String = "the output") throws(GD2Error) {
        try write(text, to: STDOUT_FILENO, as: what)
    }

    /// Writes one redacted line to standard error. Errors are ignored, as there is nowhere to
    /// report them.
    package static func writeError(_ line: String) {
        try? write(Redaction.text(line) + "\n", to: STDERR_FILENO, as: "the line")
    }

    /// A closed pipe is not an error, because readers like `head` exit early.
    static func write(_ text: String, to output: Int32, as what: String) throws(GD2Error) {
        var rest = Array(text.utf8)[...]
        while !rest.isEmpty {
            let (count, failure) = rest.withUnsafeBytes { bytes in
                let count = Glibc.write(output, bytes.baseAddress, bytes.count)
                return (count, count < 0 ? errno : 0)
            }
            if count > 0 {
                rest = rest.dropFirst(count)
                continue
            }
            switch failure {
            case EINTR: continue
            case EAGAIN:
                var waiting = pollfd(fd: output, events: Int16(POLLOUT), revents: 0)
                _ = poll(&waiting, 1, -1)
            case EPIPE: return
            default:
                let reason = String(cString: strerror(failure))
                throw GD2Error(.internal, "cannot write \(what): \(reason)")
            }
        }
    }
}

/// Collects the output of a command that runs with `--watch`.
///
/// Not a closure: with Swift 6.3.1, a release build crashes when it binds a task-local function.
final class Captured: Sendable {
    @TaskLocal static var current: Captured?

    let text = Mutex("")
}

/// Writes to standard output.
package func write(_ text: String) throws(GD2Error) {
    if let capture = Captured.current { return capture.text.withLock { $0 += text } }
    try StandardStreams.write(text)
}

/// Writes one line to standard error.
package func writeError(_ line: String) { StandardStreams.writeError(line) }

/// Writes a result that can't be requested again. If writing fails, `note` tells the user what was
/// created.
package func writing(orElse note: String, _ body: () throws -> Void) throws {
    do { try body() } catch let error as GD2Error {
        throw GD2Error(error.code, "\(error.message); \(note)")
    }
}
