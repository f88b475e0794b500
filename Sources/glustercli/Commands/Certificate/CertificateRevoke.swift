import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Revoke all certificates of a client.",
        discussion: """
            Example: glustercli certificate revoke client1
            Servers refuse its new connections. Those that exist go on until their brick restarts.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The client's name.", completion: .names(in: API.certificateList()))
    var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.certificateRevoke(body: CertificateReq(name: name)), change,
                asking: "Revoke the certificates of \(name)? This can't be undone.",
                outcome: "the certificates of \(name) are revoked")
        }
    }
}
