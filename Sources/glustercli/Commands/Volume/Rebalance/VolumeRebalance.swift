import ArgumentParser
package import CLIClient
package import GD2Error
import RESTAPI

struct VolumeRebalance: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Redistribute files over all bricks, for example after add-brick.",
        discussion: """
            Example:
              glustercli volume rebalance gv0 start
              glustercli volume rebalance gv0 status
            Clients stay connected. The rebalance resumes if a daemon or node restarts.
            Actions:
              start              spread existing and new files over all bricks
              start force        also migrate files to bricks that have less free space
              fix-layout start   let new files use all bricks, but move no existing files
              stop               stop the rebalance, and leave files where they are
              status             show the progress on each node
              wait               show progress until the rebalance or remove-brick ends
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The action to perform.") var action: [String]

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            try await common.apply(RebalanceAction(action).operation(on: name), change)
        }
    }
}

package enum RebalanceAction: Equatable {
    case status, stop, wait
    case start(String)

    /// Arguments are case-insensitive, as in `gluster`.
    package init(_ arguments: [String]) throws(GD2Error) {
        switch arguments.map({ $0.lowercased() }) {
        case ["status"]: self = .status
        case ["wait"]: self = .wait
        case ["stop"]: self = .stop
        case ["start"]: self = .start("")
        case ["start", "force"]: self = .start("force")
        case ["fix-layout", "start"], ["fix-layout"]: self = .start("fix-layout")
        default:
            throw GD2Error(
                .invalid,
                "unknown rebalance action \"\(arguments.joined(separator: " "))\"; see "
                    + "glustercli volume rebalance --help")
        }
    }

    package func operation(on name: String) throws -> ReportOperation {
        switch self {
        case .status:
            try ReportOperation(reading: API.rebalanceStatus(name)) { $0.report(of: "rebalance") }
        case .wait:
            ReportOperation { common in
                let id = try await common.client.get(API.rebalanceStatus(name)).id
                let job = try await JobWatch(client: common.client, limit: .seconds(common.timeout))
                    .follow(id)
                return Report(
                    job, names: [job.id],
                    table: "volume \(name) is rebalanced: \(job.progress.text)\n")
            }
        case .start(let option):
            try ReportOperation(
                changing: ChangeOperation(
                    API.rebalanceStart(name, body: RebalanceReq(option: option))
                ) { common in
                    guard option != "fix-layout" else { return }
                    let options = try await common.client.volume(name).options
                    try common.confirmMigration(of: name, options: options)
                },
                outcome: "volume \(name): rebalance started; "
                    + "to check its progress, run glustercli volume rebalance \(name) status")
        case .stop:
            try ReportOperation(
                changing: API.rebalanceStop(name),
                outcome: "volume \(name): rebalance stopped")
        }
    }
}
