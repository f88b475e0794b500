public import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI
import RebalanceAPI

public struct VolumeRemoveBrick: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "remove-brick",
        abstract: "Remove bricks from a volume, once their files are on others.",
        discussion: """
            Example:
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b start
              glustercli volume remove-brick gv0 status
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b commit
              glustercli volume remove-brick gv0 replica 2 h3:/disk1/b force
            Clients continue. Of replicate and disperse volumes, name all bricks of a set.
            Actions:
              start    no new files go to these bricks, and those that they have move away
              status   what each node has done
              stop     the bricks stay, with the files that they have then
              commit   the bricks are removed, when no file is left on them
              force    they are removed at once; files that only they have are lost to the volume
            With replica, each set keeps fewer copies: name the bricks to remove of each set, and \
            commit. The others must be online and have all changes. force also removes bricks that \
            can't be asked for theirs, as of a dead node. Bricks that gd2 made, as with \
            volume create --size, go to the trash. The directories of other bricks are kept.
            If another node with bricks of the volume does not answer, start it first. If that is \
            impossible, power it off or make sure that no client can reach it, and name it with \
            --fence: started alone, it would send clients to the removed bricks too.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var discard: DiscardOption
    @OptionGroup var fences: FenceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("[replica N] HOST:/PATH... ACTION", valueName: "bricks"))
    var words: [String]

    public init() {}

    public func run() async throws {
        try await running {
            let path = try RoutePath.volume(name) + "/shrink"
            let wish = try RemovalWords(words)
            var request = wish.request
            if !fences.fence.isEmpty { request.fence = fences.fence }
            request.discardData = discard.field
            switch wish.action {
            case .status:
                let status = try await common.client.get(
                    path + Self.query(naming: words), as: RebalanceStatus.self)
                let names = status.nodes.filter { $0.status != RebalanceStatus.completed }
                try render(status, as: common.output, names: names.map(\.name)) {
                    status.text(of: "remove-brick")
                }
            case .start:
                if !change.dryRun, let volume = try await common.volumes(named: name).first,
                    let question = Self.migrationQuestion(name, options: volume.options)
                {
                    try common.confirm(question)
                }
                try await send(
                    path + "/start", request,
                    "files are leaving the bricks; see glustercli volume remove-brick \(name) "
                        + "status")
            case .stop:
                try await send(
                    path + "/stop" + Self.query(naming: words), nil,
                    "the bricks stay; spread files over all bricks with glustercli volume "
                        + "rebalance \(name) start")
            case .commit, .force: try await remove(path, request)
            }
        }
    }

    private func send(_ path: String, _ body: VolShrinkReq?, _ outcome: String) async throws {
        if change.dryRun { return try await common.plan("POST", path, body) }
        _ = try await common.change("POST", path, body)
        if common.output == .table { try write("volume \(name): \(outcome)\n") }
    }

    private func remove(_ path: String, _ request: VolShrinkReq) async throws {
        if change.dryRun { return try await common.plan("POST", path, request) }
        try await common.confirmLoss(discard, path, request)
        if request.force == true, !discard.discardData {
            try common.confirm(
                "Remove these bricks from volume \(name), and lose what only they have?")
        }
        guard let done = try await common.perform("POST", path, request, change) else { return }
        let volume = try await done.volume(common.client)
        let count = request.bricks.count
        try common.report(volume, "has \(count) fewer \(count == 1 ? "brick" : "bricks")")
    }

    /// Returns nil if DHT skips files that clients are writing, which is the default.
    static func migrationQuestion(_ name: String, options: [String: String]) -> String? {
        guard options["cluster.force-migration"] == "on" else { return nil }
        return "Volume \(name) has cluster.force-migration on, which can corrupt files that are "
            + "written to during migration. Start anyway?"
    }

    /// Returns the query string that makes gd2-rest check that the bricks in `words` are being
    /// removed.
    public static func query(naming words: [String]) -> String {
        let bricks = words.filter { $0.contains(":/") }.joined(separator: ",")
        return bricks.isEmpty ? "" : "?bricks=" + RoutePath.escaped(bricks)
    }
}

/// `[replica N] HOST:/PATH... ACTION`, as `gluster` takes it.
struct RemovalWords {
    enum Action: String { case start, status, stop, commit, force }

    let action: Action
    let request: VolShrinkReq

    init(_ words: [String]) throws(GD2Error) {
        var rest = words[...]
        guard let action = rest.popLast().flatMap({ Action(rawValue: $0.lowercased()) }) else {
            throw GD2Error(.invalid, "the last word must be start, status, stop, commit or force")
        }
        self.action = action
        var request = VolShrinkReq(bricks: [])
        if rest.first == "replica" {
            guard let count = rest.dropFirst().first.flatMap({ Int($0) }), count > 0 else {
                throw GD2Error(.invalid, "replica must be followed by a number above 0")
            }
            request.replica = count
            rest = rest.dropFirst(2)
        }
        for word in rest {
            let brick = try BrickSpec(validating: word)
            request.bricks.append(BrickReq(peerid: brick.host, path: "\(brick.path)"))
        }
        // A volume has only one removal at a time, so status and stop need no bricks.
        if request.bricks.isEmpty, action != .status, action != .stop {
            throw GD2Error(.invalid, "name the bricks to remove; add HOST:/PATH for each")
        }
        request.force = action == .force ? true : nil
        self.request = request
    }
}
