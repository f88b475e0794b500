import ArgumentParser
import CLIClient
import CLICommands
import GD2Error
import Glibc
import GlusterFront

@main
enum Main {
    static func main() async {
        StandardStreams.keep()
        do {
            let argv = try CommandArguments.decoded(arguments)
            if GlusterFront.isCalled(program) {
                GlusterFront.execOriginalIfNeeded(argv)
                exit(await GlusterFront.run(argv))
            }
            // This needs neither the parser nor another thread.
            if argv == ["--help"] || argv == ["-h"] { exit(answered(HelpText.top)) }
            try await run(argv)
        } catch let error as GD2Error {
            exit(failed(error))
        } catch {
            // ArgumentParser exits with 64 on a usage error, but the documented status is 2.
            let status = Glustercli.exitCode(for: error).rawValue
            let text = Glustercli.fullMessage(for: error)
            if status == 0 { exit(answered(HelpText.shortened(text))) }
            if !text.isEmpty { StandardStreams.writeError(text) }
            exit(status == EX_USAGE ? ExitStatus.usage.rawValue : status)
        }
    }

    @concurrent private static func run(_ arguments: [String]) async throws {
        let ordered = try CommandArguments.ordered(arguments)
        var command =
            if let parsed = DirectParser.command(ordered) { parsed } else {
                try await Glustercli.asyncParseAsRoot(ordered)
            }
        guard var waiting = command as? any AsyncParsableCommand else { return try command.run() }
        let kind = type(of: command)
        try await CommandTrace.run(CommandArguments.name(of: kind)) { @concurrent in
            try await waiting.run()
        }
    }

    /// The name that the program was invoked as.
    private static var program: String {
        CommandLine.unsafeArgv[0].map { String(cString: $0) } ?? ""
    }

    /// The arguments as raw bytes, without the program name.
    private static var arguments: [[UInt8]] {
        let all = UnsafeMutableBufferPointer(
            start: CommandLine.unsafeArgv, count: Int(CommandLine.argc))
        return all.dropFirst().compactMap { argument in
            guard let argument else { return nil }
            var count = 0
            while argument[count] != 0 { count += 1 }
            return Array(UnsafeRawBufferPointer(start: argument, count: count))
        }
    }

    /// Prints help or version text, and returns the exit status.
    private static func answered(_ text: String) -> Int32 {
        if text.isEmpty { return ExitStatus.done.rawValue }
        do { try StandardStreams.write(text + "\n") } catch { return failed(error) }
        return ExitStatus.done.rawValue
    }

    /// Prints the error, and returns the exit status.
    private static func failed(_ error: GD2Error) -> Int32 {
        StandardStreams.writeError("glustercli: \(error.message)")
        return ExitStatus(error.code).rawValue
    }
}
