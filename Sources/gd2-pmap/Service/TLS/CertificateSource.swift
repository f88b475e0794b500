import Daemon
import FoundationEssentials
import HostSystem
import Logging

/// Locates this node's GlusterFS certificates: the administrator's in GlusterFS's default
/// directory, or else the ones that gd2-brickd generates for networks with TLS.
struct CertificateSource: Sendable {
    /// Nil if there are no usable certificates.
    let certificates: GlusterCertificates?
    /// The directory to configure for bricks. Nil if they use the administrator's certificates.
    let directoryForBricks: String?

    private struct Location {
        var directory: String
        /// The name prefix of this directory's files in the credentials of gd2-pmap.service.
        var credentialPrefix: String?
        var isGlusterDefault: Bool
    }

    init(_ context: DaemonContext<PmapConfiguration>) {
        // The unit passes the files with LoadCredential= (systemd.exec(5)), because this user
        // cannot read root's key.
        let credentials = ProcessInfo.processInfo.environment["CREDENTIALS_DIRECTORY"]
        var (found, forBricks): (GlusterCertificates?, String?)
        for location in Self.locations(context.configuration) where found == nil {
            forBricks = location.isGlusterDefault ? nil : location.directory
            do throws(GlusterCertificates.Fault) {
                if let credentials, let prefix = location.credentialPrefix {
                    found = try GlusterCertificates.load(from: credentials, prefix: prefix)
                } else {
                    found = try GlusterCertificates.load(from: location.directory)
                }
            } catch {
                context.log.error(
                    "failed to load certificates; management encryption is disabled",
                    metadata: ["directory": "\(location.directory)", "error": "\(error)"])
                break
            }
        }
        if found != nil { context.log.notice("management encryption enabled") }
        (certificates, directoryForBricks) = (found, forBricks)
    }

    /// In order of preference. OpenSSL's directory is always included, because an upgrade from
    /// Debian 12 leaves the files there.
    private static func locations(_ configuration: PmapConfiguration) -> [Location] {
        guard configuration.certificateDirectory.isEmpty else {
            return [Location(directory: configuration.certificateDirectory, isGlusterDefault: true)]
        }
        let etc = Location(directory: "/etc/ssl", credentialPrefix: "etc-", isGlusterDefault: true)
        let usesEtc = GlusterInstallation.find()?.certificateDirectory == etc.directory
        return (usesEtc ? [etc] : []) + [
            Location(
                directory: GlusterInstallation.openSSLDirectory, credentialPrefix: "",
                isGlusterDefault: !usesEtc),
            Location(
                directory: configuration.brickdCertificateDirectory, credentialPrefix: "gd2-",
                isGlusterDefault: false),
        ]
    }
}
