import Daemon
import FoundationEssentials
import GlusterInstallation
import Logging

/// Where this node's certificates for GlusterFS are: the administrator's where GlusterFS looks for
/// them, else those that gd2-brickd makes for networks with TLS.
struct CertificateSource: Sendable {
    /// Nil: there are none that can be used.
    let certificates: GlusterCertificates?
    /// What bricks have to be told of; nil: they find the administrator's.
    let folderForBricks: String?

    init(_ context: DaemonContext<PmapConfiguration>) {
        let configuration = context.configuration
        // The unit's LoadCredential= (systemd.exec(5)): root's key is not this user's to read.
        let given = ProcessInfo.processInfo.environment["CREDENTIALS_DIRECTORY"]
        let set = configuration.certificateDirectory
        var folder = set.isEmpty ? given ?? GlusterInstallation.certificateDirectory : set
        var (found, forBricks): (GlusterCertificates?, String?)
        do throws(GlusterCertificates.Fault) {
            found = try GlusterCertificates.load(from: folder)
            if found == nil, set.isEmpty {
                forBricks = configuration.brickdCertificateDirectory
                folder = given ?? configuration.brickdCertificateDirectory
                found = try GlusterCertificates.load(
                    from: folder, prefix: given == nil ? "" : GlusterCertificates.madePrefix)
            }
            if found != nil { context.log.notice("management encryption is served") }
        } catch {
            context.log.error(
                "management encryption is not served",
                metadata: ["folder": "\(folder)", "error": "\(error)"])
        }
        (certificates, folderForBricks) = (found, forBricks)
    }
}
