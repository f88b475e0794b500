import ArgumentParser
import FoundationEssentials
package import GD2Error
import Glibc
import HostSystem

/// The flags of every command.
package struct CommonOptions: ParsableArguments {
    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: ArgumentHelp(
            "Output format: table, wide (lists with more columns), json (that of the REST API), "
                + "yaml, or name (one per line).", valueName: "format"))
    var format = Format.table

    enum Format: String, ExpressibleByArgument, CaseIterable {
        case table, wide, json, yaml, name

        init?(argument: String) { self.init(rawValue: argument.lowercased()) }
    }

    @Option(
        help: ArgumentHelp(
            "Show only these fields of the JSON, such as name,subvols.bricks.path.",
            valueName: "list"))
    var fields: String?

    @Option(
        help: ArgumentHelp(
            "Address of gd2-rest: unix:/PATH, http://HOST:PORT or https://HOST:PORT.",
            valueName: "url"))
    var endpoint =
        ProcessInfo.processInfo.environment["GLUSTERCLI_ENDPOINT"] ?? APIClient.localEndpoint

    @Option(
        help: ArgumentHelp("Seconds to wait for an answer, 1 to 86400.", valueName: "seconds"))
    package var timeout = 120

    enum Mode: String, ExpressibleByArgument, CaseIterable { case script, interactive }

    @Option(help: "For scripts written for gluster: script is the same as --yes.")
    var mode = Mode.interactive

    @Flag(name: [.customShort("y"), .long], help: "Answer all questions with yes.")
    var yes = false

    @Option(
        help: ArgumentHelp(
            "Make the change only once, even if the command is repeated with this key.",
            valueName: "key"))
    var idempotencyKey: String?

    @Option(
        help: ArgumentHelp("Over TCP: the user name in the signed tokens.", valueName: "name"))
    var user = "glustercli"

    @Option(
        help: ArgumentHelp(
            "Over TCP: a file with the secret that signs requests. The default is GD2_AUTH_SECRET, "
                + "or else \(TokenSigner.standardFile).", valueName: "file"))
    var secretFile: String?

    @Option(help: ArgumentHelp("Over HTTPS: a PEM file with the CA to trust.", valueName: "file"))
    var cacert: String?

    @Option(
        help: ArgumentHelp(
            "A file with a user's token. The default is the token in GD2_TOKEN.", valueName: "file")
    )
    var tokenFile: String?

    @Option(
        help: ArgumentHelp("Over HTTPS: a PEM file with a user's certificate.", valueName: "file"))
    var clientCert: String?

    @Option(help: ArgumentHelp("Its key, if that is in another file.", valueName: "file"))
    var clientKey: String?

    @Flag(help: "Over HTTPS: accept any certificate.")
    var insecure = false

    package init() {}

    package func validate() throws {
        guard (1...86_400).contains(timeout) else {
            throw ValidationError("--timeout must be from 1 to 86400, not \(timeout)")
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
            client.warn = writeError
            client.onTraced = CommandTrace.note
            return client
        }
    }

    /// Flags count before the environment.
    private func credentials() throws(GD2Error) -> APIClient.Credentials {
        let environment = ProcessInfo.processInfo.environment
        if let clientCert {
            guard endpoint.hasPrefix("https:") else {
                throw GD2Error(.invalid, "--client-cert needs an --endpoint with https://")
            }
            return .certificate(clientCert, key: clientKey ?? clientCert)
        }
        if let tokenFile {
            guard let bytes = try? DurableFile.read(tokenFile, atMost: 4_096) else {
                throw GD2Error(.invalid, "--token-file \(tokenFile) cannot be read")
            }
            return try Self.token(bytes, from: tokenFile)
        }
        if secretFile == nil, let token = environment["GD2_TOKEN"], !token.isEmpty {
            return try Self.token(Array(token.utf8), from: "GD2_TOKEN")
        }
        if endpoint.hasPrefix("unix:") { return .none }
        let signer = try TokenSigner.find(user: user, file: secretFile, environment: environment)
        return signer.map { .secret($0) } ?? APIClient.Credentials.none
    }

    /// Without line ends, byte order marks and the zeros of UTF-16.
    private static func token(_ bytes: [UInt8], from source: String) throws(GD2Error)
        -> APIClient.Credentials
    {
        let text = String(decoding: bytes.filter { (0x21..<0x7f).contains($0) }, as: UTF8.self)
        guard text.hasPrefix("gd2_") else {
            throw GD2Error(
                .invalid, "\(source) does not hold a user's token, which begins with gd2_")
        }
        return .token(text)
    }

    /// Offers to do more than was asked for. Scripts written for gluster don't expect that, so only
    /// `--yes` or a person can agree.
    package func agrees(_ question: String) -> Bool {
        yes || mode != .script && isatty(STDIN_FILENO) == 1 && (try? confirm(question)) != nil
    }

    /// Asks before something is lost. Without a terminal, it throws unless `--yes` was given or an
    /// answer is piped in, as in `echo y | glustercli volume stop gv0`.
    package func confirm(_ question: String) throws(GD2Error) {
        if yes || mode == .script { return }
        let isTerminal = isatty(STDIN_FILENO) == 1
        if isTerminal { try StandardStreams.write("\(question) (y/n) ", as: "the question") }
        guard let answer = isTerminal ? readLine() : StandardStreams.line(limit: 256, waitMs: 2_000)
        else {
            throw GD2Error(
                .invalid, isTerminal ? "nothing was changed" : "\(question) Add --yes to confirm")
        }
        let word = answer.filter { !$0.isWhitespace }.lowercased()
        guard ["y", "yes"].contains(word) else {
            throw GD2Error(.invalid, "nothing was changed")
        }
    }
}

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
