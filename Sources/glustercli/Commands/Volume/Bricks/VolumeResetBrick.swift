import ArgumentParser
package import CLIClient
package import GD2Error
package import RESTAPI

struct VolumeResetBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset-brick",
        abstract: "Rebuild a brick at the same path, on a new or wiped disk.",
        discussion: """
            Example:
              glustercli volume reset-brick gv0 h3:/disk1/b start
              glustercli volume reset-brick gv0 h3:/disk1/b commit
            Actions:
              start    begin the reset: stop the brick, and keep it stopped across reboots
              commit   finish the reset: start the brick, and heal it if it is empty
              stop     cancel the reset: start the brick with its existing files
            If the brick is already offline, for example after a disk failure, skip start and run \
            commit. The other bricks in the same replica or disperse set must have all the data.
            With --force, the brick is stopped even if that makes files unavailable. A reset that \
            could lose data is still refused unless you add --discard-data.
            To rebuild all bricks of a disk, or a brick on a device, use glustercli device replace.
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
            "The action: start, stop or commit. As with gluster, you may name the brick a second "
                + "time before \"commit\".",
            valueName: "action"))
    var arguments: [String]

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let brick = try BrickSpec(validating: brick)
            let spec = try ResetArguments(arguments)
            let operation = try spec.operation(
                on: name, brick, force: forced.force, flags: flags.names,
                discardsData: discard.discardData)
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            let place = "\(brick.host):\(brick.path)"
            switch spec.action {
            case .start:
                try common.report(
                    volume,
                    "updated: brick \(place) is stopped; when its disk is ready, run glustercli "
                        + "volume reset-brick \(name) \(place) commit")
            case .stop: try common.report(volume, "updated: brick \(place) is back online")
            case .commit where volume.type == .distribute:
                try common.report(volume, "updated: brick \(place) is back online")
            case .commit:
                try common.report(
                    volume,
                    "updated: brick \(place) is back online and healing; see glustercli volume "
                        + "heal \(name) info summary")
            }
        }
    }
}

/// Parses `start`, `stop` or `[HOST:/PATH] commit [force]`, the syntax of `gluster`.
package struct ResetArguments {
    enum Action: String { case start, stop, commit }

    let action: Action
    let brick: BrickSpec?
    let isForced: Bool

    package init(_ arguments: [String]) throws(GD2Error) {
        var rest = arguments[...]
        isForced = rest.last?.lowercased() == "force"
        if isForced { rest.removeLast() }
        guard let action = rest.popLast().flatMap({ Action(rawValue: $0.lowercased()) }),
            rest.count <= (action == .commit ? 1 : 0)
        else { throw GD2Error(.invalid, "expected start, stop or commit after the brick") }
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
