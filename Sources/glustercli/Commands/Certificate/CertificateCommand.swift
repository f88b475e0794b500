import ArgumentParser

struct CertificateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certificate", abstract: "Manage certificates for GlusterFS clients.",
        discussion: "Example: glustercli certificate create client1",
        subcommands: [
            CertificateCreate.self, CertificateList.self, CertificateShow.self,
            CertificateRevoke.self,
            CertificateRotateCA.self,
        ])
}
