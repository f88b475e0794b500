public import HelperProgram

/// The reason that the helper did not produce a table.
public enum TableHelperError: Error, Equatable, CustomStringConvertible {
    case ended(HelperExit)
    case table(XlatorTableError)

    public var description: String {
        switch self {
        case .ended(let end): "the process that reads xlator options failed: \(end)"
        case .table(let why): "invalid output from the process that reads xlator options: \(why)"
        }
    }
}

/// Runs `gd2-rest xlator-tables`, so that no xlator is ever loaded into a daemon.
public struct TableHelper: Sendable {
    /// The executable that provides the subcommand.
    public var program: String
    public var time: Duration

    public init(program: String, time: Duration = Limits.helperTime) {
        self.program = program
        self.time = time
    }

    public func table(of directory: XlatorDirectory) async throws -> XlatorTable {
        let bytes = try await output(of: ["xlator-tables", "--folder", directory.path])
        do throws(XlatorTableError) { return try XlatorTable(parsing: bytes) } catch {
            throw TableHelperError.table(error)
        }
    }

    /// Runs the program and returns its output.
    func output(of arguments: [String]) async throws -> [UInt8] {
        let helper = HelperProgram(
            path: program, name: "gd2-rest",
            environment: ["PATH": "/usr/bin:/bin", "LANG": "C", "SWIFT_BACKTRACE": "enable=no"],
            time: time, outputBytes: Limits.tableBytes)
        let outcome = try await helper.run(arguments, errors: .inherited)
        // The final newline shows that the output is complete.
        guard outcome.output.last == UInt8(ascii: "\n") else {
            throw TableHelperError.ended(outcome.end)
        }
        return outcome.output
    }
}
