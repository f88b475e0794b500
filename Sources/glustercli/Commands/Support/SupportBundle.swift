import ArgumentParser
import CLIClient
import FoundationEssentials
import GD2Error
import Glibc
import RESTAPI

struct SupportBundle: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "support-bundle",
        abstract: "Collect the cluster's state and this node's logs into an archive.",
        discussion: """
            Example:
              glustercli support-bundle /tmp/h1.tar.gz
            The bundle contains no keys, and lines that may hold a password or token are removed. \
            Host, user and file names are kept. Logs are not included if you connect over TCP. \
            The command also works while gd2 is down.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(
        help: "The archive to create; by default gd2-support-TIME.tar.gz.", completion: .file())
    var file: String?

    func run() async throws {
        try await running {
            let client = try common.client
            let file = file ?? "gd2-support-\(Date.now.ISO8601Format().filter { $0 != ":" }).tar.gz"
            umask(0o077)
            let created = open(file, O_WRONLY | O_CREAT | O_EXCL, 0o600)
            guard created >= 0 else {
                throw GD2Error(
                    .invalid, "cannot create \(file): \(String(cString: strerror(errno)))")
            }
            close(created)
            var directory = BundleDirectory(
                path: URL.temporaryDirectory.path + "/gd2-support-\(UUID())")
            try FileManager.default.createDirectory(
                atPath: directory.path, withIntermediateDirectories: false)
            defer { try? FileManager.default.removeItem(atPath: directory.path) }
            await directory.addAnswers(client)
            if client.endpoint.hasPrefix("unix:") { await directory.addNode() }
            try await directory.pack(to: file)
            for line in directory.missing { writeError("warning: skipped \(line)") }
            try render(["file": file], as: common.output, names: [file]) {
                "wrote \(file); review its contents before you share it\n"
            }
        }
    }
}
