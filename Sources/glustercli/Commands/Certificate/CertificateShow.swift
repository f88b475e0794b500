import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the state of a client's certificate.",
        discussion: "Example: glustercli certificate show client1")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The client's name.", completion: .names(in: API.certificateList())) var name:
        String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.certificateList())
            try common.showItem("certificate", name, in: all) { $0.name }
        }
    }
}
