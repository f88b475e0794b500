import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterHTTPSCA: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "https-ca", abstract: "Print the CA file for HTTPS clients.",
        discussion: """
            Example: glustercli cluster https-ca >gd2-ca.pem
            Pass the file to --cacert, or to a plugin's ca-file setting. The file covers all nodes \
            and stays valid when they renew their certificates.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let trust = try await common.client.get(API.getHTTPSTrust())
            if !trust.uncovered.isEmpty {
                let nodes = trust.uncovered.joined(separator: ", ")
                writeError("warning: this CA does not cover nodes with tls-certificate: \(nodes)")
            }
            try render(trust, as: common.output, names: [trust.fingerprint]) { trust.pem }
        }
    }
}
