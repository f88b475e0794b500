import ArgumentParser
import Formats
import FoundationEssentials
package import GD2Error
import Glibc
import HostSystem

/// The flags of every command.
package struct CommonOptions: ParsableArguments {
    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: ArgumentHelp(
            "Output format: table, wide (table with extra columns), json (as in the REST API), "
                + "yaml, or name (one name per line).", valueName: "format"))
    var format = Format.table

    // ArgumentParser's generic defaults for these enums would add 10% to every command's start.
    enum Format: String, ExpressibleByArgument, CaseIterable {
        case table, wide, json, yaml, name

        static var allValueStrings: [String] { allCases.map { $0.rawValue } }
        static var allValueDescriptions: [String: String] { [:] }
        var defaultValueDescription: String { rawValue }

        init?(argument: String) { self.init(rawValue: argument.lowercased()) }
    }

    @Option(
        help: ArgumentHelp(
            "Show only these JSON fields, such as name,subvols.bricks.path.",
            valueName: "list"))
    var fields: String?

    @Option(
        help: ArgumentHelp(
            "Address of gd2-rest: unix:/PATH, http://HOST:PORT or https://HOST:PORT.",
            valueName: "url"))
    package var endpoint = environmentValue("GLUSTERCLI_ENDPOINT") ?? APIClient.localEndpoint

    @Option(
        help: ArgumentHelp(
            "Time to wait for a response: seconds, or a value such as 30m (at most 1d). "
                + "(default: 120)",
            valueName: "time"),
        transform: { try TimeSpan($0).seconds })
    package var timeout = 120

    enum Mode: String, ExpressibleByArgument, CaseIterable {
        case script, interactive

        static var allValueStrings: [String] { allCases.map { $0.rawValue } }
        static var allValueDescriptions: [String: String] { [:] }
        var defaultValueDescription: String { rawValue }
    }

    @Option(help: "For compatibility with gluster. --mode=script is the same as --yes.")
    var mode = Mode.interactive

    @Flag(name: [.customShort("y"), .long], help: "Answer yes to all prompts.")
    var yes = false

    @Option(
        help: ArgumentHelp(
            "A unique key that makes retries safe: "
                + "repeating a command with the same key does not repeat the change.",
            valueName: "key"))
    var idempotencyKey: String?

    @Option(
        help: ArgumentHelp("User name for signed requests (TCP only).", valueName: "name"))
    var user = "glustercli"

    @Option(
        help: ArgumentHelp(
            "File containing the secret for signing requests (TCP only). "
                + "Defaults to the secret in GD2_AUTH_SECRET or, if that is not set, the secret in "
                + "\(TokenSigner.standardFile).", valueName: "file"))
    var secretFile: String?

    @Option(help: ArgumentHelp("PEM file with the CA to trust (HTTPS only).", valueName: "file"))
    var cacert: String?

    @Option(
        help: ArgumentHelp(
            "File containing a user token. Defaults to the token in GD2_TOKEN.", valueName: "file")
    )
    var tokenFile: String?

    @Option(
        help: ArgumentHelp("PEM file with a client certificate (HTTPS only).", valueName: "file"))
    var clientCert: String?

    @Option(
        help: ArgumentHelp(
            "Private key for --client-cert, if the key is in a separate file.", valueName: "file"))
    var clientKey: String?

    @Flag(help: "Do not verify the server's certificate (HTTPS only).")
    var insecure = false

    package init() {}

    package func validate() throws {
        guard (1...86_400).contains(timeout) else {
            throw ValidationError("--timeout must be between 1 s and 1 d, got \(timeout) s")
        }
        try validateKey()
    }

    package var output: OutputFormat {
        let whole: OutputFormat =
            switch format {
            case .table, .wide: .table
            case .json: .json
            case .yaml: .yaml
            case .name: .name
            }
        let names = fields?.split { $0 == "," || $0.isWhitespace }.map(String.init) ?? []
        return names.isEmpty ? whole : .fields(names, whole)
    }

    /// Whether tables should have more columns.
    package var isWide: Bool { format == .wide }

    package var client: APIClient {
        get throws(GD2Error) {
            var client = try APIClient(
                endpoint: endpoint, credentials: credentials(),
                trust: insecure ? .anybody : cacert.map { .authority($0) } ?? .system,
                timeout: .seconds(timeout))
            // A command must finish its changes even if the reader of its output has exited.
            signal(SIGPIPE, SIG_IGN)
            switch client.credentials {
            case .token, .secret: PlainHTTP.warn(about: endpoint)
            case .none, .certificate: break
            }
            client.isShortLived = true
            client.warn = writeError
            client.onTraced = CommandTrace.note
            return client
        }
    }

    /// Flags take precedence over environment variables.
    private func credentials() throws(GD2Error) -> APIClient.Credentials {
        if let clientCert {
            guard endpoint.hasPrefix("https:") else {
                throw GD2Error(.invalid, "--client-cert requires an https:// endpoint")
            }
            return .certificate(clientCert, key: clientKey ?? clientCert)
        }
        if let tokenFile {
            guard let bytes = try? DurableFile.read(tokenFile, atMost: 4_096) else {
                throw GD2Error(.invalid, "cannot read token file \(tokenFile)")
            }
            return try Self.token(bytes, from: tokenFile)
        }
        if secretFile == nil, let token = environmentValue("GD2_TOKEN"), !token.isEmpty {
            return try Self.token(Array(token.utf8), from: "GD2_TOKEN")
        }
        if endpoint.hasPrefix("unix:") { return .none }
        let environment = ProcessInfo.processInfo.environment
        let signer = try TokenSigner.find(user: user, file: secretFile, environment: environment)
        return signer.map { .secret($0) } ?? APIClient.Credentials.none
    }

    private static func token(_ bytes: [UInt8], from source: String) throws(GD2Error)
        -> APIClient.Credentials
    {
        let text = SecretText.token(in: bytes)
        guard text.hasPrefix("gd2_") else {
            throw GD2Error(
                .invalid,
                "\(source) does not contain a user token; tokens start with gd2_ "
                    + "(see glustercli user token create --help)")
        }
        return .token(text)
    }

    /// Offers an optional extra action. Scripts written for gluster don't expect one, so only
    /// `--yes` or an interactive user can accept it.
    package func agrees(_ prompt: String) -> Bool {
        yes || mode != .script && isatty(STDIN_FILENO) == 1 && (try? confirm(prompt)) != nil
    }

    /// Prompts before a destructive action. Without a terminal, throws unless `--yes` was given or
    /// an answer is piped in, as in `echo y | glustercli volume stop gv0`.
    package func confirm(_ prompt: String) throws(GD2Error) {
        if yes || mode == .script { return }
        let isTerminal = isatty(STDIN_FILENO) == 1
        if isTerminal { try StandardStreams.write("\(prompt) (y/n) ", as: "the prompt") }
        guard let answer = isTerminal ? readLine() : StandardStreams.line(limit: 256, waitMs: 2_000)
        else {
            throw GD2Error(
                .invalid, isTerminal ? "nothing was changed" : "\(prompt) Add --yes to confirm")
        }
        let word = answer.filter { !$0.isWhitespace }.lowercased()
        guard ["y", "yes"].contains(word) else {
            throw GD2Error(.invalid, "nothing was changed")
        }
    }
}

/// Unlike `ProcessInfo`, this does not copy the whole environment.
func environmentValue(_ name: String) -> String? { getenv(name).map { String(cString: $0) } }

/// Runs a command's body. An error becomes one line on standard error and its exit status.
package func running(_ body: () async throws -> Void) async throws {
    do { try await body() } catch let error as GD2Error {
        writeError("glustercli: \(error.message)")
        throw ExitCode(ExitStatus(error.code).rawValue)
    } catch let error as ExitCode {
        throw error
    } catch {
        writeError("glustercli: \(error)")
        throw ExitCode(ExitStatus.failed.rawValue)
    }
}
