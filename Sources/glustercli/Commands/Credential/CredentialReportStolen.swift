import ArgumentParser
import CLIClient
import RESTAPI

struct CredentialReportStolen: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report-stolen", abstract: "Report that a node or its disk was stolen.",
        discussion: """
            Example: glustercli credential report-stolen h3
            Run the command on another node. It revokes the cluster secret, admins' tokens, join \
            tokens, web sessions and glusterfind keys. glustercli doctor then shows what is left.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The stolen node. With --gone, any short label.") var node: String
    @Flag(help: "The machine was already removed or replaced, or a store snapshot was stolen.")
    var gone = false

    func run() async throws {
        try await running {
            let request = API.credentialReportStolen(body: StolenNodeReq(node: node, gone: gone))
            try await common.changeCredentials(
                ChangeOperation(request, confirmingPlan: "Revoke all remote admin access?"), change,
                verb: "revoked")
        }
    }
}
