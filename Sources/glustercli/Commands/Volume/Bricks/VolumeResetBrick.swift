import ArgumentParser
package import CLIClient
package import GD2Error
package import RESTAPI

struct VolumeResetBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset-brick",
        abstract: "Bring a brick back at its own place, on a new or wiped disk.",
        discussion: """
            Example:
              glustercli volume reset-brick gv0 h3:/disk1/b start
              glustercli volume reset-brick gv0 h3:/disk1/b commit
            Actions:
              start    the brick stops and stays so, also over a reboot
              commit   it runs again; if its directory is empty, the other bricks of its set fill it
              stop     it runs again with the files that it has, if the disk was not changed after \
            all
            If the brick does not run anyway, as after the loss of its disk, commit is enough. \
            The other bricks of the set must have all files. force only accepts that files are \
            unreachable while the brick is stopped; to give files up, use --discard-data.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var discard: DiscardOption
    @OptionGroup var flags: BrickFlags
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("The brick.", valueName: "HOST:/PATH")) var brick: String
    @Argument(
        help: ArgumentHelp(
            "start, stop or commit; with gluster's words, the brick may stand before commit again.",
            valueName: "action"))
    var words: [String]

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let brick = try BrickSpec(validating: brick)
            let wish = try ResetWords(words)
            let operation = try wish.operation(
                on: name, brick, force: forced.force, flags: flags.names,
                discardsData: discard.discardData)
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            let place = "\(brick.host):\(brick.path)"
            switch wish.action {
            case .start:
                try common.report(
                    volume,
                    "has stopped \(place); when its disk is ready: glustercli volume reset-brick "
                        + "\(name) \(place) commit")
            case .stop: try common.report(volume, "has \(place) again")
            case .commit where volume.type == .distribute:
                try common.report(volume, "has \(place) again")
            case .commit:
                try common.report(
                    volume,
                    "has \(place) again; what it lacks is being healed: glustercli volume heal "
                        + "\(name) info summary")
            }
        }
    }
}

/// `start`, `stop`, or `[HOST:/PATH] commit [force]`, as `gluster` takes it.
package struct ResetWords {
    enum Action: String { case start, stop, commit }

    let action: Action
    let brick: BrickSpec?
    let isForced: Bool

    package init(_ words: [String]) throws(GD2Error) {
        var rest = words[...]
        isForced = rest.last?.lowercased() == "force"
        if isForced { rest.removeLast() }
        guard let action = rest.popLast().flatMap({ Action(rawValue: $0.lowercased()) }),
            rest.count <= (action == .commit ? 1 : 0)
        else { throw GD2Error(.invalid, "after the brick comes start, stop or commit") }
        self.action = action
        brick = try rest.first.map { word throws(GD2Error) in try BrickSpec(validating: word) }
    }

    package func operation(
        on volume: String, _ old: BrickSpec, force: Bool, flags: [String: Bool] = [:],
        discardsData: Bool = false
    ) throws -> ChangeOperation<VolumeInfo> {
        var body = ResetBrickReq(brick: BrickReq(peerid: old.host, path: "\(old.path)"))
        body.newBrick = brick.map { BrickReq(peerid: $0.host, path: "\($0.path)") }
        body.force = isForced || force
        body.flags = flags
        body.discardData = discardsData ? true : nil
        let route =
            switch action {
            case .start: API.resetBrickStart
            case .stop: API.resetBrickStop
            case .commit: API.resetBrick
            }
        let request = try route(volume, body: body)
        return ChangeOperation(request) { try await $0.confirmLoss(of: request, if: discardsData) }
    }
}
