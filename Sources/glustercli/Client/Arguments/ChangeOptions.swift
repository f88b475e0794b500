public import ArgumentParser
import FoundationEssentials
import GD2Error
import Glibc
public import RESTAPI

/// The flags of every command that changes something.
public struct ChangeOptions: ParsableArguments {
    @Flag(
        help: "Only show what would change; the exit status is 3 if something would.")
    public var dryRun = false

    public init() {}
}

/// The word `force` at the end of a command, as a flag.
public struct ForceOption: ParsableArguments {
    @Flag(name: [.customShort("f"), .long], help: "Same as force at the end.")
    public var force = false

    public init() {}
}

/// The flags of every command whose change is a job.
public struct JobOptions: ParsableArguments {
    @OptionGroup var change: ChangeOptions

    @Flag(
        name: .customLong("async"),
        help: "Print the job's id instead of waiting for the job to end.")
    var isAsync = false

    public init() {}

    public var dryRun: Bool { change.dryRun }
}

extension CommonOptions {
    /// Prints what a change would do. Ends the command with status 3 if that is anything.
    public func plan(_ method: String, _ path: String, _ body: (any Encodable & Sendable)?)
        async throws
    {
        let query = "\(path.contains("?") ? "&" : "?")\(dryRunParameter)=true"
        let answer = try await client.send(method, path + query, body)
        let info = try APIClient.decode(DryRunInfo.self, answer.body)
        try render(info, as: output, names: info.changes.map(\.object)) {
            let lines = info.changes.map(\.text) + info.notes.map { "note: \($0)" }
            return lines.isEmpty
                ? "nothing would change\n" : lines.map { $0 + "\n" }.joined()
        }
        if !info.changes.isEmpty { throw ExitCode(ExitStatus.changesPending.rawValue) }
    }

    /// Makes a change that is a job, and waits for it. With `--async`, it prints the job's id and
    /// returns nil. On a terminal it shows the progress, and Ctrl-C ends only the wait.
    public func perform(
        _ method: String, _ path: String, _ body: (any Encodable & Sendable)?, _ options: JobOptions
    ) async throws -> JobAnswer? {
        // With a key, the request must be the same on a terminal and in a script.
        guard options.isAsync || isatty(STDERR_FILENO) == 1 && idempotencyKey == nil else {
            let answer = try await change(method, path, body)
            guard answer.body.isEmpty, method == "POST" else { return .direct(answer) }
            // gd2-rest does not store a large volume's description, so a retry must fetch it.
            let volume = "/" + path.split(separator: "/").prefix(3).joined(separator: "/")
            return .direct(try await client.send("GET", answer.headers["location"] ?? volume, nil))
        }
        let answer = try await change(method, "\(path)?\(asyncParameter)=true", body)
        let job = try APIClient.decode(JobInfo.self, answer.body)
        if options.isAsync {
            try writing(orElse: "job \(job.id) continues") {
                try render(job, as: output, names: [job.id]) { "\(job.id)\n" }
            }
            return nil
        }
        let client = try client
        return .job(try await JobWatch(client: client, limit: .seconds(timeout)).end(of: job))
    }
}

/// The answer to a change that is a job.
public enum JobAnswer {
    case direct(APIClient.Answer)
    /// A job that has succeeded.
    case job(JobInfo)

    /// The volume that it changed.
    public func volume(_ client: APIClient) async throws -> VolumeInfo {
        switch self {
        case .direct(let answer): return try APIClient.decode(VolumeInfo.self, answer.body)
        case .job(let job):
            guard let path = job.result else {
                throw GD2Error(.internal, "job \(job.id) succeeded but has no result")
            }
            return try await client.get(path, as: VolumeInfo.self)
        }
    }
}
