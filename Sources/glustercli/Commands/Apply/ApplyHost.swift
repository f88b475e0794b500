import CLIClient
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import HelperProgram
import RESTAPI

/// All input and output of an ``ApplyRun``.
protocol ApplyHost {
    func cluster(quotaOf volumes: Set<String>) async throws -> LiveCluster
    func formerVolumes() async throws -> FormerVolumes
    func dryRun(_ request: APIRequest<Void>) async throws -> DryRunInfo
    func send(_ request: APIRequest<Void>, for step: ApplyStep) async throws
    /// Runs `peer pair` at an ssh destination. Returns the pairing code, or nil for a dry run.
    func pair(over destination: String, isDryRun: Bool) async throws -> String?
    func secret(at path: String) throws -> SecretText
    func confirm(_ prompt: String) throws
    func report(_ line: String)
}

/// The REST API, and the user's files, ssh and terminal.
struct SystemApplyHost: ApplyHost {
    let common: CommonOptions
    let client: APIClient

    func cluster(quotaOf volumes: Set<String>) async throws -> LiveCluster {
        try await LiveCluster.read(client, quotaOf: volumes)
    }

    func formerVolumes() async throws -> FormerVolumes { try await FormerVolumes.read(client) }

    func dryRun(_ request: APIRequest<Void>) async throws -> DryRunInfo {
        try await client.dryRun(request)
    }

    func send(_ request: APIRequest<Void>, for step: ApplyStep) async throws {
        var client = self.client
        // The request of an interrupted run may still be running. An idempotency key would also
        // replay an old failure, and would not cover a run with another size.
        if let base = step.base {
            let current = try await client.send(API.volumeInfo(base.id))
            guard try current.value.capacity == base.capacity, let tag = current.headers["etag"]
            else { throw GD2Error(.conflict, "another request has changed volume \(base.name)") }
            client.ifMatch = tag
        }
        let response = try await client.send(request)
        guard step.stage == .options || step.stage == .quota else { return }
        let needsRestart = response.headers[brickRestartHeader.lowercased()] != nil
        do {
            try await common.confirmOptions(of: step.place[1], expectsRestart: needsRestart)
        } catch let error as GD2Error {
            // A conflict would be retried, and the retry would find nothing to change.
            throw GD2Error(.dependency, error.message)
        }
    }

    func pair(over destination: String, isDryRun: Bool) async throws -> String? {
        let ssh = HelperProgram(
            path: "/usr/bin/env", environment: ProcessInfo.processInfo.environment,
            time: ApplyLimits.sshTime, outputBytes: ApplyLimits.sshOutputBytes)
        var command = "$(test $(id -u) = 0 || echo sudo -n) glustercli peer pair --valid 5m -o name"
        if isDryRun { command += " --dry-run" }
        // ssh runs in its own process group, so it cannot prompt on the terminal.
        let arguments = [
            "ssh", "-o", "BatchMode=yes", "-o", "ConnectTimeout=15", "--", destination, command,
        ]
        let failure = "cannot get a pairing code from \(destination)"
        let outcome: HelperProgram.Outcome
        do { outcome = try await ssh.run(arguments, errors: .inherited) } catch {
            throw GD2Error(.internal, "\(failure): \(error)")
        }
        var status = ExitStatus.failed
        if case .status(let number) = outcome.end {
            status = ExitStatus(rawValue: number) ?? .failed
        }
        if isDryRun, status == .done || status == .changesPending { return nil }
        // A login script can print lines before the code.
        let lines = String(decoding: outcome.output, as: UTF8.self).nonEmptyLines
        if status == .done, let code = lines.last { return String(code) }
        let codes: [ExitStatus: ErrorCode] = [.unavailable: .unavailable, .conflict: .conflict]
        throw GD2Error(
            codes[status] ?? .internal,
            "\(failure) (\(outcome.end)); check that ssh \(destination) works without a prompt, "
                + "and that gd2 runs there without peers or volumes")
    }

    func secret(at path: String) throws -> SecretText {
        guard let text = SecretText(try Self.contents(of: path, atMost: ApplyLimits.secretBytes))
        else {
            throw GD2Error(.invalid, "cannot read \(path): \(SecretText.expectation)")
        }
        guard !text.line.isEmpty else { throw GD2Error(.invalid, "\(path) is empty") }
        return text
    }

    func confirm(_ prompt: String) throws { try common.confirm(prompt) }

    func report(_ line: String) { writeError(line) }

    /// Reads a file or a pipe, or standard input for `-`.
    static func contents(of path: String, atMost limit: Int) throws -> [UInt8] {
        func failure(_ number: Int32) -> GD2Error {
            GD2Error(.invalid, "cannot read \(path): \(String(cString: strerror(number)))")
        }
        let descriptor = path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(errno) }
        defer { close(descriptor) }
        let size = 64 << 10
        var (all, buffer) = ([UInt8](), [UInt8](repeating: 0, count: size))
        while all.count <= limit {
            let count = read(descriptor, &buffer, size)
            if count == 0 { return all }
            guard count > 0 || errno == EINTR else { throw failure(errno) }
            all += buffer.prefix(max(count, 0))
        }
        throw GD2Error(.invalid, "cannot read \(path): it is larger than \(bytes(UInt64(limit)))")
    }
}
