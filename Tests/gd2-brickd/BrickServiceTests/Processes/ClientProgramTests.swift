import Feature
import FoundationEssentials
import GD2Error
import HelperProgram
import Processes
import StoreTesting
import TemporaryFolder
import TestTiming
import Testing

@testable import BrickService

@Suite struct ClientProgramTests {
    @Test(arguments: [
        (#"printf 'a\r\nb\n'; exit 17"#, ClientRun(status: 17, output: "a\r\nb")),
        ("true", ClientRun(status: 0, output: "")),
        // Without a final newline, the digits must not become part of the status.
        ("printf 12", ClientRun(status: 0, output: "12")),
        // LVM prints warnings in the middle of a report.
        (
            "echo [; echo WARNING >&2; echo ]",
            ClientRun(status: 0, output: "[\n]", errors: "WARNING")
        ),
        ("echo $LC_ALL", ClientRun(status: 0, output: "C")),
    ])
    func capturesStatusOutputAndErrorsSeparately(command: String, expected: ClientRun) async throws
    {
        #expect(try await run(command) == expected)
    }

    @Test func aProgramIsKilledAtItsDeadline() async throws {
        #expect(try await run("tail -f /dev/null", deadline: .milliseconds(50))?.status == 124)
    }

    @Test(arguments: ["", "a\n", "12", "12\n"])
    func aKilledProgramHasNoStatus(output: String) throws {
        try TemporaryFolder.with { directory in
            let program = try CapturedProgram([], deadline: .seconds(1), prefix: "\(directory)/run")
            try output.write(toFile: "\(directory)/run.out", atomically: false, encoding: .utf8)
            #expect(program.outcome()?.status == nil)
        }
    }

    private func run(_ command: String, deadline: Duration = .untilTheTestEnds) async throws
        -> ClientRun?
    {
        try await TemporaryFolder.with { directory in
            let program = try CapturedProgram(
                ["/bin/sh", "-c", command], deadline: deadline, prefix: "\(directory)/run")
            let env = HelperProgram(
                path: "/usr/bin/env", environment: [:], time: .untilTheTestEnds, outputBytes: 1_024)
            _ = try await env.run(
                ["LC_ALL=POSIX", CapturedProgram.shell] + program.arguments, errors: .discarded)
            return program.outcome().map {
                ClientRun(status: $0.status, output: $0.output, errors: $0.errors)
            }
        }
    }
}
