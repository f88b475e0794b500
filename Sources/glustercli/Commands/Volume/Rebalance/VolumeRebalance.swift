import ArgumentParser
package import CLIClient
package import GD2Error
import RESTAPI

struct VolumeRebalance: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Spread files over all bricks, as after add-brick.",
        discussion: """
            Example:
              glustercli volume rebalance gv0 start
              glustercli volume rebalance gv0 status
            Clients continue. The nodes go on after a restart of any program or of a node.
            Actions:
              start              directories use all bricks, and files move to their new places
              start force        also files that would move to a brick with less free space
              fix-layout start   directories use all bricks for new files; no file moves
              stop               files stay where they are then
              status             what each node has done
              wait               show a progress bar until it is done; also after remove-brick start
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: [String]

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

    /// In any letter case, as `gluster` takes them.
    package init(_ words: [String]) throws(GD2Error) {
        switch words.map({ $0.lowercased() }) {
        case ["status"]: self = .status
        case ["wait"]: self = .wait
        case ["stop"]: self = .stop
        case ["start"]: self = .start("")
        case ["start", "force"]: self = .start("force")
        case ["fix-layout", "start"], ["fix-layout"]: self = .start("fix-layout")
        default:
            throw GD2Error(
                .invalid,
                "volume rebalance has no action \"\(words.joined(separator: " "))\": see "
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
                changing: API.rebalanceStart(name, body: RebalanceReq(option: option)),
                outcome: "volume \(name): the rebalance has begun; see glustercli volume "
                    + "rebalance \(name) status, or wait")
        case .stop:
            try ReportOperation(
                changing: API.rebalanceStop(name),
                outcome: "volume \(name): the rebalance is stopped")
        }
    }
}
