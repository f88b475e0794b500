public import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI
import RebalanceAPI

public struct VolumeRebalance: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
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

    public init() {}

    public func run() async throws {
        try await running {
            let path = try RoutePath.volume(name) + "/rebalance"
            switch try RebalanceAction(action) {
            case .status:
                let status = try await common.client.get(path, as: RebalanceStatus.self)
                let names = status.nodes.filter { $0.status != RebalanceStatus.completed }
                try render(status, as: common.output, names: names.map(\.name)) { status.text() }
            case .wait:
                let id = try await common.client.get(path, as: RebalanceStatus.self).id
                let job = try await JobWatch(client: common.client, limit: .seconds(common.timeout))
                    .follow(id)
                try render(job, as: common.output, names: [job.id]) {
                    "volume \(name) is rebalanced: \(job.progress.text)\n"
                }
            case .start(let option):
                try await send(
                    path + "/start", RebalanceReq(option: option),
                    "the rebalance has begun; see glustercli volume rebalance \(name) status, or "
                        + "wait"
                )
            case .stop: try await send(path + "/stop", nil, "the rebalance is stopped")
            }
        }
    }

    private func send(_ path: String, _ body: RebalanceReq?, _ outcome: String) async throws {
        if change.dryRun { return try await common.plan("POST", path, body) }
        _ = try await common.change("POST", path, body)
        if common.output == .table { try write("volume \(name): \(outcome)\n") }
    }
}

enum RebalanceAction: Equatable {
    case status, stop, wait
    case start(String)

    /// In any letter case, as `gluster` takes them.
    init(_ words: [String]) throws(GD2Error) {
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
}
