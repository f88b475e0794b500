import EventLoops
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HelperProgram
import HostSystem
import StoreAPI

/// Submits e-mail with curl 7.75 or later.
enum OutboundMail {
    private static let curl = "/usr/bin/curl"

    /// Returns SMTP's status 250, or throws.
    static func send(_ post: WebhookPost) async throws -> Int {
        let mail = try JSONDecoder().decode(MailSubmission.self, from: Data(post.body.utf8))
        let cause: String
        do {
            let outcome = try await offEventLoops { try await run(mail) }
            if outcome.end == .status(0) { return 250 }
            cause = reason(outcome)
        } catch {
            cause = access(curl, X_OK) == 0 ? "\(error)" : "curl is not installed on this node"
        }
        throw GD2Error(.unavailable, "cannot send e-mail through \(post.url): \(cause)")
    }

    /// The options go in a private file, because other users can read a command line.
    private static func run(_ mail: MailSubmission) async throws -> HelperProgram.Outcome {
        let directory = "/tmp/gd2-mail-\(UUID().uuidString)"
        guard mkdir(directory, 0o700) == 0 else { throw FileError(directory, "mkdir", errno) }
        let files: [String: String] = [
            "options": options(mail, in: directory, host: ProcessInfo.processInfo.hostName),
            "message": mail.message, "ca": mail.account.caCertificates ?? "",
        ]
        defer {
            for name in files.keys { unlink("\(directory)/\(name)") }
            rmdir(directory)
        }
        for (name, text) in files {
            try Data(text.utf8).write(to: URL(filePath: "\(directory)/\(name)"))
        }
        let program = HelperProgram(
            path: curl, environment: [:], time: .seconds(Limits.mailSeconds + 1),
            outputBytes: Limits.webhookAnswerBytes)
        return try await program.run(
            ["--disable", "--config", "\(directory)/options"], errors: .discarded)
    }

    /// Returns a file for `curl --config`. The URL's path is the name that curl sends in `EHLO`.
    static func options(_ mail: MailSubmission, in directory: String, host: String) -> String {
        let account = mail.account
        var values: [(String, String)] = [
            ("url", "\(account.server)/\(host)"), ("proto", "=smtp,smtps"),
            ("max-time", "\(Limits.mailSeconds)"), ("write-out", "%{errormsg}"),
            ("upload-file", "\(directory)/message"), ("mail-from", account.from),
        ]
        for address in account.to { values.append(("mail-rcpt", address)) }
        if let user = account.user { values.append(("user", "\(user):\(account.password ?? "")")) }
        if account.caCertificates != nil { values.append(("cacert", "\(directory)/ca")) }
        var lines: [String] = values.map { "\($0.0) = \(quoted($0.1))" }
        lines += ["silent", "globoff"]
        if account.requiresTLS { lines.append("ssl-reqd") }
        if !mail.isTest { lines.append("mail-rcpt-allowfails") }
        return lines.joined(separator: "\n") + "\n"
    }

    private static func quoted(_ value: String) -> String {
        var text = "\""
        for scalar in value.unicodeScalars where scalar.value >= 0x20 {
            if scalar == "\"" || scalar == "\\" { text += "\\" }
            text.unicodeScalars.append(scalar)
        }
        return text + "\""
    }

    /// The statuses are from EXIT CODES in curl(1).
    private static func reason(_ outcome: HelperProgram.Outcome) -> String {
        let advice: String =
            switch outcome.end {
            case .status(1), .status(2): "; install curl 7.75 or later with SMTP support"
            case .status(28), .status(35):
                "; check the port (usually 587 or 25 for smtp://, and 465 for smtps://)"
            case .status(60): "; check the host name, or add the server's CA with --server-ca"
            case .status(64): "; for a relay without TLS, use --no-tls"
            case .status(67): "; check the user name and password"
            case .status, .signal: ""
            }
        let printable = outcome.output.filter { $0 >= 0x20 && $0 < 0x7f }
        var text = String(decoding: printable, as: UTF8.self)
        if text.hasSuffix(".") { text.removeLast() }
        return (text.isEmpty ? "curl's \(outcome.end)" : text) + advice
    }
}
