import ArgumentParser
import GD2Error
import Glibc
package import RESTAPI
import UnixSignals

/// Waits for a job to finish. On a terminal, shows progress. Ctrl-C stops waiting but does not
/// cancel the job.
package struct JobWatch: Sendable {
    let client: APIClient
    let limit: Duration
    private let showsProgress = isatty(STDERR_FILENO) == 1

    package init(client: APIClient, limit: Duration) {
        self.client = client
        self.limit = limit
    }

    /// Waits for a job that may take days. Fails if gd2-rest is unreachable for longer than
    /// `limit`.
    package func follow(_ id: String) async throws -> JobInfo {
        var lastSeen = ContinuousClock.now
        while true {
            do {
                let job = try await client.get(API.jobShow(id))
                defer { if !job.state.hasEnded { lastSeen = .now } }
                return try await end(of: job)
            } catch let error as GD2Error
                where ExitStatus(error.code) == .unavailable && .now < lastSeen + limit
            {
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    /// Returns the job when it has succeeded; throws its error if it failed.
    package func end(of job: JobInfo) async throws -> JobInfo {
        // Trap the signal first, so that a Ctrl-C right after the progress line is never missed.
        let signals = showsProgress ? await UnixSignalsSequence(trapping: .sigint) : nil
        let ended = try await withThrowingTaskGroup(of: JobInfo?.self) { group in
            group.addTask { try await wait(for: job) }
            if let signals {
                group.addTask {
                    for await _ in signals { break }
                    return nil
                }
            }
            defer {
                group.cancelAll()
                clear()
            }
            return try await group.next() ?? nil
        }
        guard let ended else {
            writeError(
                "job \(job.id) is still running; wait for it with glustercli job wait \(job.id)")
            throw ExitCode(ExitStatus.interrupted)
        }
        if let error = ended.error {
            throw GD2Error(
                ErrorCode(rawValue: error.code) ?? .internal, error.message,
                fields: error.fields ?? [:])
        }
        return ended
    }

    private func wait(for first: JobInfo) async throws -> JobInfo {
        let deadline = ContinuousClock.now + limit
        var job = first
        while !job.state.hasEnded {
            show(job)
            guard ContinuousClock.now < deadline else {
                throw GD2Error(
                    .timedOut,
                    "job \(job.id) is still running after \(limit); wait for it with "
                        + "glustercli job wait \(job.id)")
            }
            // gd2-rest responds when the job finishes or this time elapses.
            let seconds = showsProgress ? 1 : 10
            job = try await client.get(API.jobShow(job.id).query("wait", "\(seconds)"))
        }
        return job
    }

    private func show(_ job: JobInfo) {
        guard showsProgress else { return }
        // A line that wraps can't be cleared, so assume the narrowest terminal.
        write(
            "\r\u{1b}[K"
                + String(
                    "\(job.operation): \(Self.bar(job.progress))\(job.progress.text)".prefix(79)))
    }

    /// Returns a progress bar, or an empty string if the job has only a few steps.
    static func bar(_ progress: JobInfo.Progress) -> String {
        let width = 20
        guard progress.steps >= width else { return "" }
        return "["
            + (0..<width).map { $0 < progress.done * width / progress.steps ? "#" : "." }.joined()
            + "] "
    }

    private func clear() { if showsProgress { write("\r\u{1b}[K") } }

    private func write(_ text: String) {
        let bytes = Array(text.utf8)
        _ = bytes.withUnsafeBytes { Glibc.write(STDERR_FILENO, $0.baseAddress, $0.count) }
    }
}
