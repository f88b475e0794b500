import ArgumentParser
import GD2Error
import Glibc
import Synchronization

/// The flag of commands that can keep their output up to date.
package struct WatchOption: ParsableArguments {
    @Flag(name: [.short, .long], help: "Keep running, and refresh the output when it changes.")
    var watch = false

    /// Events within this interval are coalesced into one refresh.
    private static let pause = Duration.milliseconds(500)

    package init() {}

    /// Runs a command's body once, or after each event with `--watch`. The stream's heartbeat picks
    /// up changes that emit no event.
    package func running(_ common: CommonOptions, _ body: () async throws -> Void) async throws {
        try await CLIClient.running {
            guard watch else { return try await body() }
            let client = try common.client
            let (wakes, waker) = AsyncStream.makeStream(
                of: Void.self, bufferingPolicy: .bufferingNewest(1))
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    defer { waker.finish() }
                    try await client.followEvents(after: nil) { _ in waker.yield() }
                }
                var last: String?
                for await _ in wakes {
                    if let text = try await Self.output(of: body), text != last {
                        try write(Self.separator(common.format) + text)
                        last = text
                    }
                    if StandardStreams.isReaderGone { return group.cancelAll() }
                    try await Task.sleep(for: Self.pause)
                }
                try await group.next()
            }
        }
    }

    /// Returns nil if gd2-rest is temporarily unavailable.
    private static func output(of body: () async throws -> Void) async throws -> String? {
        let captured = Captured()
        do {
            try await Captured.$current.withValue(captured, operation: body)
        } catch let error as GD2Error where ExitStatus(error.code) == .unavailable {
            writeError("warning: \(error.message)")
            return nil
        } catch is ExitCode {
            // The captured output already describes the problem.
        }
        return captured.text.withLock { $0 }
    }

    /// On a terminal, each table replaces the previous one.
    private static func separator(_ format: CommonOptions.Format) -> String {
        switch format {
        case .table, .wide: isatty(STDOUT_FILENO) == 1 ? "\u{1b}[H\u{1b}[2J" : ""
        case .yaml: "---\n"
        case .json, .name: ""
        }
    }
}
