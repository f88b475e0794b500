import Glibc

/// Salt parses standard output and standard error together as one XML document. A warning would
/// make it report a successful change as a failure.
enum MergedStreams {
    /// Runs `body`, discarding its standard error if that shares a pipe or file with the document.
    static func withoutWarnings(if isXML: Bool, _ body: () async throws -> Reply?) async throws
        -> Reply?
    {
        guard isXML, areMerged else { return try await body() }
        let null = open("/dev/null", O_WRONLY | O_CLOEXEC)
        guard null >= 0 else { return try await body() }
        _ = dup2(null, STDERR_FILENO)
        _ = close(null)
        defer { _ = dup2(STDOUT_FILENO, STDERR_FILENO) }
        return try await body()
    }

    private static var areMerged: Bool {
        var (output, errors) = (stat(), stat())
        guard isatty(STDERR_FILENO) == 0, fstat(STDOUT_FILENO, &output) == 0,
            fstat(STDERR_FILENO, &errors) == 0
        else { return false }
        return output.st_dev == errors.st_dev && output.st_ino == errors.st_ino
    }
}
