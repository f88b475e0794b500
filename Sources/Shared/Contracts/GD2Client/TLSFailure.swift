import NIOSSL

/// Error messages for failed TLS handshakes. NIOSSL's own texts are not shown, because they contain
/// paths from the machine that built it.
enum TLSFailure {
    private static let reasonsMark = "OPENSSL_internal:"

    /// Nil if `error` has nothing to do with TLS. Without `setting`, which names the caller's
    /// setting for the CA, the advice names glustercli's flags.
    static func message(_ error: any Error, _ endpoint: String, setting: String? = nil) -> String? {
        let option = setting ?? "--cacert FILE"
        let skip = setting == nil ? ", or skip verification with --insecure" : ""
        let reasons = Self.reasons(in: "\(error)")
        if let error = error as? NIOSSLExtraError, error == .failedToValidateHostname {
            return
                "the certificate presented by \(endpoint) is for a different host; use a host "
                + "name or address listed in the certificate\(skip)"
        }
        // Only NIOSSL's text contains the reason.
        if reasons.contains("CERTIFICATE_VERIFY_FAILED") {
            return "the certificate presented by \(endpoint) is not trusted; specify the CA "
                + "certificate with \(option)\(skip). To get the CA certificate, run "
                + "glustercli cluster https-ca on a node"
        }
        if let alert = reasons.first(where: {
            $0.contains("ALERT_") && ($0.contains("CERTIFICATE") || $0.hasSuffix("_CA"))
        }) {
            return
                "\(endpoint) rejected the client certificate (\(alert)); the certificate must be "
                + "valid and signed by the CA in gd2-rest's tls-client-ca setting"
        }
        let isOfTLS =
            error is NIOSSLError || error is NIOSSLExtraError || error is BoringSSLError
        guard isOfTLS || !reasons.isEmpty else { return nil }
        let why = reasons.isEmpty ? "" : " (\(reasons.joined(separator: ", ")))"
        return "the TLS handshake with \(endpoint) failed\(why); check that the server uses "
            + "HTTPS, and specify the CA certificate with \(option)\(skip)"
    }

    /// Finds BoringSSL's reasons, as in "…:OPENSSL_internal:WRONG_VERSION_NUMBER at FILE:LINE".
    static func reasons(in text: String) -> [String] {
        var reasons: [String] = []
        var rest = text[...]
        while let mark = rest.firstRange(of: reasonsMark) {
            let reason = rest[mark.upperBound...].prefix { $0 != " " }
            reasons.append(String(reason))
            rest = rest[reason.endIndex...]
        }
        return reasons
    }
}
