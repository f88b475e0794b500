import ArgumentParser
import Daemon
import FoundationEssentials
import Glibc
import ServiceLifecycle
import Testing

/// Runs a complete daemon in a separate process.
@Suite struct RunDaemonTests {
    struct Settings: DaemonConfiguration {
        static let meanings: [String: String] = [:]
        var port = 1
        func problems() -> [String] { port == 666 ? ["port 666 is not to be had"] : [] }
    }

    private static func run(_ arguments: [String]) async throws {
        let options = try DaemonOptions.parse(arguments)
        await runDaemon("gd2-test", options, Settings.self) { _ -> [any Service] in
            // A configuration check must not start any service.
            _exit(99)
        }
    }

    @Test func aGoodConfigurationIsCheckedAndNothingIsStarted() async {
        await #expect(processExitsWith: .exitCode(7)) {
            try await Self.run(["--check-config", "--set", "port=2"])
            _exit(7)
        }
    }

    @Test func anInvalidConfigurationExitsWith78AndListsItsProblems() async throws {
        let result = await #expect(
            processExitsWith: .exitCode(EX_CONFIG), observing: [\.standardErrorContent]
        ) {
            try await Self.run(["--check-config", "--set", "port=666"])
        }
        let text = String(decoding: try #require(result).standardErrorContent, as: UTF8.self)
        #expect(text.contains("port 666 is not to be had"))
    }

    @Test func anInvalidConfigurationStartsNothing() async {
        await #expect(processExitsWith: .exitCode(EX_CONFIG)) {
            try await Self.run(["--config", "/nonexistent/gd2.toml"])
        }
    }

    @Test func anUnreadableConfigurationExitsWith78AndTheReason() async throws {
        let result = await #expect(
            processExitsWith: .exitCode(EX_CONFIG), observing: [\.standardErrorContent]
        ) {
            try await Self.run(["--check-config", "--config", "/"])
        }
        let text = String(decoding: try #require(result).standardErrorContent, as: UTF8.self)
        #expect(text.contains("cannot read /: Is a directory"))
    }

    /// Otherwise an event loop would crash the program at the first connection.
    @Test func withTooFewDescriptorsNothingIsStarted() async throws {
        let result = await #expect(
            processExitsWith: .exitCode(EXIT_FAILURE), observing: [\.standardErrorContent]
        ) {
            var few = rlimit(rlim_cur: 100, rlim_max: 100)
            setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &few)
            try await Self.run([])
        }
        let text = String(decoding: try #require(result).standardErrorContent, as: UTF8.self)
        #expect(text.contains("limit is 100, but at least 128 is required"), "\(text)")
    }

    @Test func aServiceThatCannotBeCreatedExitsWith1() async {
        await #expect(processExitsWith: .exitCode(EXIT_FAILURE)) {
            let options = try DaemonOptions.parse([])
            await runDaemon("gd2-test", options, Settings.self) { context -> [any Service] in
                _ = try context.listener(
                    "x", or: .unix(path: "/nonexistent/folder/s", mode: 0o600))
                return []
            }
        }
    }
}
