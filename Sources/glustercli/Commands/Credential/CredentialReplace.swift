import ArgumentParser
import CLIClient
import RESTAPI

struct CredentialReplace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace", abstract: "Give a credential a new value.",
        discussion: """
            Example:
              glustercli credential replace rest-secret
              glustercli credential replace --exposed
            Some replacements continue in the background. Follow them with glustercli credential \
            show.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The credential's name.") var name: String?
    @Flag(help: "Replace every exposed or restored credential that gd2 can generate.")
    var exposed = false
    @Flag(help: "Stop accepting the old value even if that disconnects its remaining users.")
    var force = false

    func validate() throws {
        guard exposed == (name == nil) else {
            throw ValidationError("specify either a credential's name or --exposed")
        }
    }

    func run() async throws {
        try await running {
            let body = CredentialReq(name: name, exposed: exposed, force: force)
            let prompt = exposed ? "Replace the exposed credentials?" : "Replace the credential?"
            try await common.changeCredentials(
                ChangeOperation(API.credentialReplace(body: body), confirmingPlan: prompt), change,
                verb: "replacing")
        }
    }
}
