import Feature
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
    func statusOutputAndErrorsStayApart(command: String, expected: ClientRun) async throws {
        try await TemporaryFolder.with { folder in
            let shell = HelperProgram(
                path: "/bin/sh", name: "sh", environment: ["LC_ALL": "POSIX"],
                time: .untilTheTestEnds, outputBytes: 1_024)
            _ = try await shell.run(
                ["-c", ClientProgram.script, "\(folder)/run", "/bin/sh", "-c", command],
                errors: .inherited)
            let run = try ClientProgram.outcome(
                ProcFile.contents(of: "\(folder)/run.out") ?? [],
                errors: ProcFile.contents(of: "\(folder)/run.err") ?? [], of: "x")
            #expect(run == expected)
        }
    }

    @Test(arguments: ["", "a\n", "12", "12\n"])
    func aKilledProgramHasNoStatus(output: String) {
        #expect(throws: GD2Error.self) {
            try ClientProgram.outcome(Array(output.utf8), errors: [], of: "x")
        }
    }
}
