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
    @Argument(help: "The client's name.", completion: .names(at: CertificateCommand.path))
    var name: String

    func run() async throws {
        try await running {
            let (path, request) = (CertificateCommand.path + "/revoke", CertificateReq(name: name))
            if change.dryRun { return try await common.plan("POST", path, request) }
            try common.confirm("Revoke the certificates of \(name)? This can't be undone.")
            _ = try await common.change("POST", path, request)
            if common.output == .table { try write("the certificates of \(name) are revoked\n") }
        }
    }
}
