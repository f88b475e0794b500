import CLinux
import Glibc

/// A command that runs in the C locale and writes its two output streams to separate files. It is
/// killed with its children at the deadline, even if the process that started it has exited.
public struct CapturedProgram: Sendable {
    public static let shell = "/bin/sh"
    /// The time between SIGTERM and SIGKILL.
    private static let grace = Duration.seconds(5)
    /// The status follows the standard output on a line of its own. In other locales, LVM prints
    /// numbers with a decimal comma.
    private static let script =
        #"exec >"$0.out" 2>"$0.err"; LC_ALL=C /usr/bin/timeout "$@"; printf '\n%s\n' $?"#

    /// The arguments of ``shell``.
    public let arguments: [String]
    private let files: [String]

    /// Creates the output files, whose paths begin with `prefix`.
    public init(_ command: [String], deadline: Duration, prefix: String) throws(ProcessError) {
        arguments =
            [
                "-c", Self.script, prefix, "--kill-after=\(Self.grace / .seconds(1))",
                "\(deadline / .seconds(1))",
            ] + command
        files = [prefix + ".out", prefix + ".err"]
        for file in files {
            // The output can contain the names of users' files.
            let descriptor = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else {
                let code = errno
                removeFiles()
                throw .failed(call: file, errno: code)
            }
            close(descriptor)
        }
    }

    /// Blocks until the command exits. The command shares the calling thread's mount namespace.
    public func runFromThisThread() throws(ProcessError) {
        let argv: [UnsafeMutablePointer<CChar>?] = ([Self.shell] + arguments).map { strdup($0) }
        defer { for word in argv { free(word) } }
        let pid = gd2_spawn_dying(Self.shell, argv + [nil])
        guard pid > 0 else { throw .failed(call: "fork", errno: errno) }
        while waitpid(pid, nil, 0) < 0, errno == EINTR {}
    }

    /// Returns nil if the shell was killed before the command exited, or a file is unreadable.
    public func outcome() -> (status: Int, output: String, errors: String)? {
        // Work on bytes, because ssh writes "\r\n", which is a single character in Swift.
        let newline = UInt8(ascii: "\n")
        let text = { (bytes: ArraySlice<UInt8>) in
            String(decoding: bytes.dropLast(bytes.last == newline ? 1 : 0), as: UTF8.self)
        }
        guard let output = ProcFile.contents(of: files[0]),
            let errors = ProcFile.contents(of: files[1]),
            output.last == newline, let end = output.dropLast().lastIndex(of: newline),
            let status = Int(text(output[(end + 1)...]))
        else { return nil }
        return (status, text(output[..<end]), text(errors[...]))
    }

    /// A command that is still running continues to write to the unlinked files.
    public func removeFiles() { for file in files { unlink(file) } }
}
