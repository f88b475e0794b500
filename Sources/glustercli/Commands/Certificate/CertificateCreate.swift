import ArgumentParser
import CLIClient
import FoundationEssentials
import GD2Error
import Glibc
import RESTAPI

struct CertificateCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a certificate for a client.",
        discussion: """
            Example:
              glustercli certificate create client1
              glustercli certificate create client1 --directory /root/client1
            Writes the client's certificate, private key and CA file, and shows how to install \
            them. The client uses these files on networks that have TLS enabled (see glustercli \
            network list). Client and node certificates are signed by the same CA.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "The output directory. Defaults to a directory named after the client.")
    var directory: String?
    @Argument(help: "The client's name, as used in the volume option auth.ssl-allow.")
    var name: String

    private static let fileNames = ["glusterfs.key", "glusterfs.pem", "glusterfs.ca"]

    func run() async throws {
        try await running {
            try common.refuseKey(because: "its output contains a secret that is shown only once")
            // Check first, so that gd2 does not issue a certificate whose key is then lost.
            if common.output == .table { try Self.requireNoFiles(in: directory ?? name) }
            let request = API.certificateCreate(body: CertificateReq(name: name))
            guard let made = try await common.apply(request, change)?.value else { return }
            let place = directory ?? made.name
            if common.output == .table { try Self.save(made, to: place) }
            try render(made, as: common.output, names: [made.name]) {
                """
                Saved the certificate for \(made.name) in \(place). It expires on \
                \(made.expires.prefix(10)).
                Copy this directory to the client, then run these commands there:
                  install -m 600 \(place)/glusterfs.* /usr/lib/ssl/
                  mkdir -p /var/lib/glusterd && touch /var/lib/glusterd/secure-access
                Replace /usr/lib/ssl with /etc/ssl on Debian 13, or with /etc/pki/tls on RHEL.

                """
            }
        }
    }

    private static func requireNoFiles(in directory: String) throws(GD2Error) {
        for name in fileNames where FileManager.default.fileExists(atPath: "\(directory)/\(name)") {
            throw failure(directory, "\(name) already exists")
        }
    }

    private static func failure(_ directory: String, _ cause: String) -> GD2Error {
        GD2Error(
            .conflict,
            "cannot write the certificate to \(directory): \(cause); "
                + "choose another directory with --directory")
    }

    /// Never overwrites existing files, which may belong to another client.
    private static func save(_ made: CertificateInfo, to directory: String) throws(GD2Error) {
        let files = zip(fileNames, [made.key, made.certificate, made.authority])
        do {
            try FileManager.default.createDirectory(
                atPath: directory, withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700])
            for (name, text) in files {
                try Data(text.utf8).write(
                    to: URL(filePath: "\(directory)/\(name)"), options: .withoutOverwriting)
            }
        } catch {
            let code = ((error as? CocoaError)?.underlying as? POSIXError)?.code.rawValue
            throw failure(directory, String(cString: strerror(code ?? EIO)))
        }
    }
}
