import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Revoke all certificates of a client.",
        discussion: """
            Example: glustercli certificate revoke client1
            Nodes refuse new connections from the client. Existing connections stay open until \
            the brick restarts.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The client's name.", completion: .names(in: API.certificateList()))
    var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.certificateRevoke(body: CertificateReq(name: name)), change,
                confirming: "Revoke the certificates of \(name)? This can't be undone.",
                outcome: "revoked the certificates of \(name)")
        }
    }
}
