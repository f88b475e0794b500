import ArgumentParser
import CLIClient
import Formats
import GD2Error
import GlusterModel
import RESTAPI

struct VolumeCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a volume.",
        discussion: """
            Example:
              glustercli volume create gv0 --size 100G --replica 3 --start
              glustercli volume create gv1 replica 3 h1:/b2 h2:/b2 h3:/b2
              glustercli volume create gv2 replica 2 arbiter 1 h1:/b3 h2:/b3 h3:/b3
              glustercli volume create gv4 replica 2 thin-arbiter 1 h1:/b5 h2:/b5 h3:/ta
              glustercli volume create gv3 disperse 6 redundancy 2 h{1..6}:/b4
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
    @OptionGroup var layout: LayoutOptions
    @Flag(help: "Also start the volume.") var start = false
    @Argument(help: "The volume's name.") var name: String
    @Argument(
        help: ArgumentHelp(
            "[replica N [arbiter 1 | thin-arbiter 1]] [disperse N] [disperse-data N] "
                + "[redundancy M] [transport tcp] HOST:/PATH... [force]",
            valueName: "layout and bricks"))
    var arguments: [String] = []

    /// How many sets the layout lists.
    private static let shownSets = 12

    func validate() throws {
        guard start, change.isAsync else { return }
        throw ValidationError("--start waits for the volume, so it cannot be used with --async")
    }

    func run() async throws {
        try await running {
            let arguments = try CreateArguments(
                layout.added(to: self.arguments), force: forced.force, isSized: sized.size != nil)
            let operation = ChangeOperation(
                API.volumeCreate(body: request(arguments)), confirming: prompt(arguments)
            ).confirmingLosses(if: sized.size != nil)
            if change.dryRun {
                var plan = try await common.client.dryRun(operation.request)
                if start { plan.notes.append("volume \(name) would then be started") }
                warnOfSingleCopy(arguments)
                return try common.show(plan: plan)
            }
            let done = try await common.perform(operation, change)
            defer { warnOfSingleCopy(arguments) }
            guard var volume = try await done?.volume(common.client) else { return }
            if start { volume = try await started(volume.name) }
            try render(volume, as: common.output, names: [volume.name]) {
                start
                    ? "volume \(volume.name) created and started\n"
                    : "volume \(volume.name) created; start it with "
                        + "glustercli volume start \(volume.name)\n"
            }
            // Scripts expect one line on standard output.
            guard common.output == .table else { return }
            for line in Self.layoutLines(volume, arguments) { writeError(line) }
        }
    }

    private func started(_ name: String) async throws -> VolumeInfo {
        do {
            let request = try VolumeOperations.start(name, force: false).request
            try await common.change(request, step: "start")
        } catch let error as GD2Error {
            throw GD2Error(
                error.code,
                "volume \(name) was created, but its start failed: \(error.message); "
                    + "to try again, run glustercli volume start \(name) --force")
        }
        return try await common.client.get(API.volumeInfo(name))
    }

    private func warnOfSingleCopy(_ arguments: CreateArguments) {
        guard arguments.layout == .distribute else { return }
        writeError(
            "warning: volume \(name) keeps only one copy of each file, so a failed disk loses "
                + "data; for three copies, create volumes with --replica 3")
    }

    private static func layoutLines(_ volume: VolumeInfo, _ arguments: CreateArguments) -> [String]
    {
        var kind: String
        switch arguments.layout {
        case .distribute: kind = "distribute"
        case .replicate(let copies, let arbiter):
            kind = arbiter ? "replica \(copies) arbiter 1" : "replica \(copies)"
        case .disperse(let bricks, let redundancy):
            kind = "disperse \(bricks) redundancy \(redundancy)"
        }
        if arguments.thinArbiter != nil { kind += " thin-arbiter 1" }
        let sets = volume.subvols
        let bricks = sets.flatMap(\.bricks).count
        var lines = ["layout: \(kind), \(sets.count.counted("set")), \(bricks.counted("brick"))"]
        for subvolume in sets.prefix(shownSets) {
            let places: [String] = subvolume.bricks.map { "\($0.shownHost):\($0.path)" }
            lines.append("  " + places.joined(separator: " "))
        }
        if sets.count > shownSets {
            lines.append("  for the other sets, see glustercli volume show \(volume.name)")
        }
        return lines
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
