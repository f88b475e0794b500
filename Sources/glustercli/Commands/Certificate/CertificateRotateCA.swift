import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateRotateCA: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rotate-ca", abstract: "Replace the CA of bricks and clients.",
        discussion: """
            Example:
              glustercli certificate rotate-ca
              glustercli certificate create client1
              glustercli certificate rotate-ca --finish
            Both CAs are trusted until you finish. Give each client new files before that; it \
            stays mounted.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Retire the old CA.") var finish = false
    @Flag(help: "Finish although some clients have no new certificate.") var force = false

    func validate() throws {
        guard finish || !force else { throw ValidationError("--force needs --finish") }
    }

    func run() async throws {
        try await running {
            let body = CertificateRotationReq(finish: finish, force: force)
            try await common.apply(
                API.certificateRotateCA(body: body), change,
                asking: finish
                    ? "Retire the old CA? Clients without new files are locked out." : nil,
                outcome: finish ? "the old CA is retired" : Self.next)
        }
    }

    private static let next = """
        A new CA is trusted too. Next, for each client in glustercli certificate list:
          glustercli certificate create NAME
        When all have their new files:
          glustercli certificate rotate-ca --finish
        """
}
