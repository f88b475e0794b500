import ArgumentParser
import CLIClient
import ClusterFormat
import EventLoops
import Formats
import RESTAPI

struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply", abstract: "Set up or change the cluster from a YAML file.",
        discussion: """
            Example:
              glustercli apply -f cluster.yaml --dry-run
              glustercli apply -f cluster.yaml

            apply checks the file, prints a plan and executes it. It prompts if the plan loses \
            something or changes who has access. After an interruption, repeat the command.

            apply never deletes an object, shrinks a volume or formats a disk that is not empty. \
            Start from a file in /usr/share/glustercli/examples, or from the output of glustercli \
            cluster dump.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(
        name: [.customShort("f"), .long], help: "The cluster file, or - for standard input.",
        completion: .file())
    var file: String

    func run() async throws {
        try await running {
            try common.refuseKey(because: "it is safe to repeat without a key")
            let name = file == "-" ? "standard input" : file
            let contents = try SystemApplyHost.contents(of: file, atMost: ClusterSource.bytesMax)
            let source = try ClusterSource(contents, path: name)
            let host = SystemApplyHost(common: common, client: try common.client)
            let session = ApplyRun(source, host: host)
            let plan = try await session.plan()
            try render(plan, as: common.output, names: plan.steps.map(\.change.object)) {
                plan.text
            }
            if plan.isEmpty {
                return try common.printOutcome("nothing to change; the cluster matches \(name)")
            }
            if change.dryRun {
                let count = plan.steps.count { $0.isDeferred }
                if count > 0 {
                    let steps = count.counted("step")
                    writeError("note: \(steps) can be fully checked only after earlier steps")
                }
                throw ExitCode(ExitStatus.changesPending.rawValue)
            }
            // The prompt refers to the plan's text.
            if common.output != .table, plan.steps.contains(where: { !$0.risks.isEmpty }) {
                writeError(plan.text)
            }
            let count = try await session.execute(plan)
            try common.printOutcome(
                "applied \(count.counted("change")); the cluster matches \(name)")
        }
    }
}
