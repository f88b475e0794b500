import GD2Error
import RESTAPI
import StoreAPI

extension StoredMail {
    init(validating request: EmailReq) throws(GD2Error) {
        let server = try Self.validServer(request.server)
        guard (1...Limits.mailRecipients).contains(request.to.count) else {
            throw GD2Error(
                .invalid,
                "expected 1 to \(Limits.mailRecipients) recipients, got \(request.to.count)")
        }
        for address in [request.from] + request.to { try Self.check(address: address) }
        var account = MailAccount(server: server, from: request.from, to: request.to)
        account.requiresTLS = request.tls ?? true
        (account.user, account.password) = (request.user, request.password)
        account.caCertificates = request.caCertificates
        try Self.checkCredentials(account)
        try Self.checkTLS(account)
        let delay = request.delaySeconds ?? Limits.mailDelaySeconds
        guard Limits.mailDelayRange.contains(delay) else {
            throw GD2Error(.invalid, "invalid delay of \(delay) s: expected 1 second to 1 hour")
        }
        self.init(account: account, delaySeconds: delay)
    }

    /// The error omits the URL, which may contain a password.
    private static func validServer(_ text: String) throws(GD2Error) -> String {
        let pattern = /(smtps?:\/\/(?:[a-z0-9._\-]+|\[[0-9a-f:.]+\])(?::([0-9]{1,5}))?)\/?/
        guard text.utf8.count <= Limits.mailFieldBytes, text.allSatisfy(\.isASCII),
            let match = text.lowercased().wholeMatch(of: pattern),
            (1...65_535).contains(Int(String(match.2 ?? "25")) ?? 0)
        else {
            throw GD2Error(
                .invalid,
                "invalid SMTP server: expected smtp://HOST:PORT for STARTTLS or smtps://HOST:PORT "
                    + "for implicit TLS, without a user name or password")
        }
        return String(match.1)
    }

    /// Accepts only characters that need no quoting in a header (RFC 5322, section 3.2.3).
    private static func check(address: String) throws(GD2Error) {
        let parts = address.split(separator: "@", omittingEmptySubsequences: false)
        let specials = Array("()<>[]:;\\,\"".utf8)
        guard parts.count == 2, !parts.contains(where: \.isEmpty),
            address.utf8.count <= Limits.mailAddressBytes,
            address.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f && !specials.contains($0) })
        else {
            let shown = String(address.prefix(100)).debugDescription
            throw GD2Error(
                .invalid,
                "invalid e-mail address \(shown): expected NAME@DOMAIN in ASCII, without a display "
                    + "name")
        }
    }

    private static func checkCredentials(_ account: MailAccount) throws(GD2Error) {
        guard account.user != nil || account.password != nil else { return }
        for (name, value) in [("user name", account.user), ("password", account.password)] {
            guard let value, (1...Limits.mailFieldBytes).contains(value.utf8.count),
                value.utf8.allSatisfy({ $0 >= 0x20 })
            else {
                throw GD2Error(
                    .invalid,
                    "invalid SMTP \(name): expected 1 to \(Limits.mailFieldBytes) bytes without "
                        + "control characters")
            }
        }
        // curl separates the user name from the password at the first colon.
        if account.user?.utf8.contains(UInt8(ascii: ":")) == true {
            throw GD2Error(.invalid, "invalid SMTP user name: expected a name without a colon")
        }
    }

    private static func checkTLS(_ account: MailAccount) throws(GD2Error) {
        let needsTLS =
            account.server.hasPrefix("smtps") || account.user != nil
            || account.caCertificates != nil
        guard account.requiresTLS || !needsTLS else {
            throw GD2Error(
                .invalid,
                "cannot disable TLS: authentication, CA certificates and smtps:// servers need it")
        }
        guard let text = account.caCertificates else { return }
        guard text.utf8.count <= Limits.mailCertificateBytes,
            text.contains("-----BEGIN CERTIFICATE-----"), !text.contains("PRIVATE KEY-----")
        else {
            throw GD2Error(
                .invalid,
                "invalid CA certificates: expected up to \(Limits.mailCertificateBytes >> 10) KiB "
                    + "of certificates in PEM format, without a private key")
        }
    }
}
