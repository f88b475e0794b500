import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateRotateCA: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rotate-ca", abstract: "Rotate the CA for bricks and clients.",
        discussion: """
            Example:
              glustercli certificate rotate-ca
              glustercli certificate create client1
              glustercli certificate rotate-ca --finish
            The old and new CAs are both trusted until you run the command with --finish. Install \
            a new certificate on each client before you use --finish. Volumes can stay mounted.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Retire the old CA.") var finish = false
    @Flag(help: "Retire the old CA even if some clients do not have a new certificate yet.")
    var force = false

    func validate() throws {
        guard finish || !force else { throw ValidationError("--force needs --finish") }
    }

    func run() async throws {
        try await running {
            let body = CertificateRotationReq(finish: finish, force: force)
            try await common.apply(
                API.certificateRotateCA(body: body), change,
                confirming: finish
                    ? "Retire the old CA? Clients without a new certificate will be locked out."
                    : nil,
                outcome: finish ? "retired the old CA" : Self.next)
        }
    }

    private static let next = """
        The old and new CAs are now both trusted. For each client shown by glustercli certificate \
        list, run:
          glustercli certificate create NAME
        When every client has its new certificate, run:
          glustercli certificate rotate-ca --finish
        """
}
