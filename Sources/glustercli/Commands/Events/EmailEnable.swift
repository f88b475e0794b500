import ArgumentParser
import CLIClient
import GD2Error
import Glibc
import HostSystem
import RESTAPI

struct EmailEnable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable", abstract: "Set the SMTP server and the recipients.",
        discussion: """
            Example:
              glustercli events email enable smtp://mail.example.com:587 --from gd2@example.com \
            --to ops@example.com --smtp-user gd2
            The command replaces all previous e-mail settings.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "smtp://HOST:PORT for STARTTLS, or smtps://HOST:PORT for implicit TLS.")
    var server: String
    @Option(help: ArgumentHelp("The sender's address.", valueName: "address")) var from: String
    @Option(help: ArgumentHelp("The recipients, separated by commas.", valueName: "addresses"))
    var to: [String]
    @Option(
        help: ArgumentHelp(
            "Authenticate as this user, with a password from the terminal or standard input.",
            valueName: "name"))
    var smtpUser: String?
    @Option(
        help: ArgumentHelp("The CA certificate that verifies the SMTP server.", valueName: "file"),
        completion: .file())
    var serverCa: String?
    @Flag(help: "Send without encryption, to a relay that needs no authentication.")
    var noTls = false
    @Option(
        help: ArgumentHelp(
            "Time to wait for further events before sending a message (default: 90s).",
            valueName: "duration"))
    var delay: String?

    func run() async throws {
        try await running {
            try common.refuseKey(because: "the command is safe to repeat")
            let request = API.emailEnable(body: try settings())
            if change.dryRun { return try await common.plan(request) }
            try await common.client.send(request)
            try common.printOutcome("e-mail enabled; test it with glustercli events email test")
        }
    }

    private func settings() throws -> EmailReq {
        let recipients: [String] = to.joined(separator: ",").split { $0 == "," || $0 == " " }
            .map { String($0) }
        var settings = EmailReq(server: server, from: from, to: recipients)
        (settings.user, settings.tls) = (smtpUser, !noTls)
        if let delay {
            try TimeText.requireUnit(delay)
            settings.delaySeconds = try TimeText.seconds(delay)
        }
        if let serverCa { settings.caCertificates = try Self.certificates(at: serverCa) }
        if smtpUser != nil { settings.password = try Self.password() }
        return settings
    }

    private static func certificates(at path: String) throws(GD2Error) -> String {
        var cause = "\(path) does not exist"
        do {
            if let text = try DurableFile.read(path, atMost: 1 << 20) {
                return String(decoding: text, as: UTF8.self)
            }
        } catch { cause = "\(error)" }
        throw GD2Error(.invalid, "cannot read the --server-ca file: \(cause)")
    }

    private static func password() throws(GD2Error) -> String {
        if isatty(STDIN_FILENO) == 1, let typed = getpass("SMTP password: ") {
            return String(cString: typed)
        }
        guard let line = try StandardStreams.secret(limit: 4_096, waitMs: 60_000) else {
            throw GD2Error(.invalid, "expected the SMTP password on standard input")
        }
        return line
    }
}
