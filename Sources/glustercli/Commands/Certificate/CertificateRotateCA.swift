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
            let path = CertificateCommand.path + "/rotate-ca"
            let request = CertificateRotationReq(finish: finish, force: force)
            if change.dryRun { return try await common.plan("POST", path, request) }
            if finish {
                try common.confirm("Retire the old CA? Clients without new files are locked out.")
            }
            _ = try await common.change("POST", path, request)
            guard common.output == .table else { return }
            try write(finish ? "the old CA is retired\n" : Self.next)
        }
    }

    private static let next = """
        A new CA is trusted too. Next, for each client in glustercli certificate list:
          glustercli certificate create NAME
        When all have their new files:
          glustercli certificate rotate-ca --finish

        """
}
