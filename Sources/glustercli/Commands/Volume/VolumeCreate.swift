import ArgumentParser
import CLIClient
import GlusterModel
import RESTAPI

struct VolumeCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a volume.",
        discussion: """
            Example:
              glustercli volume create gv0 h1:/b1 h2:/b1
              glustercli volume create gv1 replica 3 h1:/b2 h2:/b2 h3:/b2
              glustercli volume create gv2 replica 2 arbiter 1 h1:/b3 h2:/b3 h3:/b3
              glustercli volume create gv4 replica 2 thin-arbiter 1 h1:/b5 h2:/b5 h3:/ta
              glustercli volume create gv3 disperse 6 redundancy 2 h{1..6}:/b4
              glustercli volume create gv5 --size 100G replica 3
            With --size, gd2 creates the bricks for you, on disks that it manages (see glustercli \
            device --help).
            Without replica or disperse, each file is stored on a single brick. With replica N or \
            disperse N, every N bricks form a set, in the order listed. Files are distributed over \
            the sets.
            With arbiter, each set has three bricks, and the last one is the arbiter. List a thin \
            arbiter after all other bricks. gd2 runs the thin arbiter if its host is in the \
            cluster; otherwise, set it up on that host with setup-thin-arbiter.sh.
            The force argument skips the confirmation prompt. It also implies --reuse-bricks, \
            --allow-root-dir, --allow-mount-as-brick and --create-brick-dir.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var flags: BrickFlags
    @OptionGroup var sized: SizeOptions
    @Argument(help: "The volume's name.") var name: String
    @Argument(
        help: ArgumentHelp(
            "[replica N [arbiter 1 | thin-arbiter 1]] [disperse N] [disperse-data N] "
                + "[redundancy M] [transport tcp] HOST:/PATH... [force]",
            valueName: "layout and bricks"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            let arguments = try CreateArguments(
                arguments, force: forced.force, isSized: sized.size != nil)
            let operation = ChangeOperation(
                API.volumeCreate(body: request(arguments)), confirming: prompt(arguments)
            ).confirmingLosses(if: sized.size != nil)
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            try render(volume, as: common.output, names: [volume.name]) {
                "volume \(volume.name) created; start it with "
                    + "glustercli volume start \(volume.name)\n"
            }
        }
    }

    private func prompt(_ arguments: CreateArguments) -> String? {
        guard case .replicate(copies: 2, arbiter: false) = arguments.layout, !arguments.force,
            arguments.thinArbiter == nil
        else { return nil }
        return "Create volume \(name) with two replicas and no arbiter? This layout is prone to "
            + "split brain; replica 3 or an arbiter prevents that."
    }

    func request(_ arguments: CreateArguments) -> VolCreateReq {
        var request = VolCreateReq(name: name, arguments, flags: flags.names)
        if sized.size != nil { sized.add(to: &request, arguments.layout) }
        return request
    }
}
