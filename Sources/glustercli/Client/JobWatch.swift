import ArgumentParser
import GD2Error
import Glibc
package import RESTAPI
import UnixSignals

/// Waits for a job to end. On a terminal it shows the progress, and Ctrl-C ends only the wait.
package struct JobWatch: Sendable {
    let client: APIClient
    let limit: Duration
    private let showsProgress = isatty(STDERR_FILENO) == 1

    package init(client: APIClient, limit: Duration) {
        self.client = client
        self.limit = limit
    }

    /// The same for a job that may take days. `limit` is how long gd2-rest may be away meanwhile.
    package func follow(_ id: String) async throws -> JobInfo {
        var heard = ContinuousClock.now
        while true {
            do {
                let job = try await client.get(API.jobShow(id))
                defer { if !job.state.hasEnded { heard = .now } }
                return try await end(of: job)
            } catch let error as GD2Error
                where ExitStatus(error.code) == .unavailable && .now < heard + limit
            {
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    /// Returns the job when it has succeeded; throws its error if it failed.
    package func end(of job: JobInfo) async throws -> JobInfo {
        // First, so that a Ctrl-C in response to the progress line is never missed.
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
            writeError("job \(job.id) continues; wait for it with glustercli job wait \(job.id)")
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
                    "job \(job.id) still runs after \(limit); wait for it with "
                        + "glustercli job wait \(job.id)")
            }
            // gd2-rest answers when the job ends, or else after this time.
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

    /// Empty for a job of a few steps.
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
