import Subprocess
import SystemPackage

/// Runs an external program to completion and captures its output. The program runs in its own
/// process group and in the C locale, and inherits no other file descriptors. It is killed with its
/// children if it times out, exceeds the output limit, or the calling task is cancelled.
public struct HelperProgram: Sendable {
    /// The absolute path of the executable.
    public var path: String
    /// The program's `argv[0]`. Defaults to `path`.
    public var name: String?
    public var environment: [String: String]
    public var time: Duration
    public var outputBytes: Int

    public init(
        path: String, name: String? = nil, environment: [String: String], time: Duration,
        outputBytes: Int
    ) {
        self.path = path
        self.name = name
        self.environment = environment
        self.time = time
        self.outputBytes = outputBytes
    }

    public struct Outcome: Sendable {
        public var end: HelperExit
        public var output: [UInt8]
    }

    /// The destination of the program's standard error.
    public enum Errors: Sendable {
        /// The standard error of this process.
        case inherited
        case discarded
        /// The program's standard output, which can then no longer be parsed.
        case combined
    }

    /// Returns the program's output, regardless of its exit status.
    public func run(_ arguments: [String], errors: Errors) async throws -> Outcome {
        try await withThrowingTaskGroup(of: Outcome.self) { group in
            group.addTask { try await started(arguments, errors) }
            group.addTask {
                try await Task.sleep(for: time)
                throw HelperError.timedOut(time)
            }
            defer { group.cancelAll() }
            guard let first = try await group.next() else { throw CancellationError() }
            return first
        }
    }

    private func started(_ arguments: [String], _ errors: Errors) async throws -> Outcome {
        // An executable is briefly busy (ETXTBSY) while it is being installed.
        for _ in 1..<Limits.busyTries {
            do { return try await once(arguments, errors) } catch HelperError.notStarted(_, .busy) {
                try await Task.sleep(for: Limits.busyPause)
            }
        }
        return try await once(arguments, errors)
    }

    private func once(_ arguments: [String], _ errors: Errors) async throws -> Outcome {
        do {
            switch errors {
            case .inherited: return try await once(arguments, .currentStandardError)
            case .discarded: return try await once(arguments, DiscardedOutput.discarded)
            case .combined: return try await once(arguments, .combinedWithOutput)
            }
        } catch let error as SubprocessError {
            try Task.checkCancellation()
            throw HelperError(error, path: path, outputBytes: outputBytes)
        }
    }

    private func once(
        _ arguments: [String], _ errors: some ErrorOutputProtocol
    ) async throws -> Outcome {
        var options = PlatformOptions()
        options.processGroupID = 0
        options.teardownSequence = [
            .send(signal: .kill, toProcessGroup: true, allowedDurationToNextStep: .zero)
        ]
        let environment = environment.merging(["LC_ALL": "C"]) { $1 }
        let result = try await Subprocess.run(
            .path(FilePath(path)),
            arguments: Arguments(executablePathOverride: name, remainingValues: arguments),
            environment: .custom(
                Dictionary(
                    uniqueKeysWithValues: environment.map {
                        (Environment.Key(stringLiteral: $0.key), $0.value)
                    })),
            platformOptions: options, output: .bytes(limit: outputBytes), error: errors)
        return Outcome(end: HelperExit(result.terminationStatus), output: result.standardOutput)
    }
}
