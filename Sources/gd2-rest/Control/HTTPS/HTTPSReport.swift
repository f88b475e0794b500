import Crypto
import Formats

/// The certificates that a node's gd2-rest uses, as published in the store.
package struct HTTPSReport: Hashable, Sendable, Codable {
    package struct Summary: Hashable, Sendable, Codable {
        package let fingerprint: String
        /// Seconds since 1970.
        package let expires: Int64

        init(fingerprint: String, expires: Int64) {
            self.fingerprint = fingerprint
            self.expires = expires
        }

        package init(der: [UInt8], expires: Int64) {
            self.init(fingerprint: SHA256.hash(data: der).hexadecimal, expires: expires)
        }
    }

    var schema = 1
    package let certificate: Summary
    /// True for the setting `tls-certificate`.
    let isConfigured: Bool
    /// The certificate as PEM, if it is the self-signed certificate of an earlier version.
    var pinned: String?
    /// Nil without the setting `tls-client-ca`.
    package var clientCA: Summary?
    /// Set by `credential replace` on any node. The report of the new certificate clears it.
    var isRetired = false

    package init(_ certificate: Summary, isConfigured: Bool) {
        self.certificate = certificate
        self.isConfigured = isConfigured
    }

    /// When the node replaces a certificate that gd2 created, in seconds since 1970.
    var renewal: Int64 { max(certificate.expires, 0) - HTTPSFiles.renewalSeconds }
}
