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
            With --size, gd2 makes the bricks on devices: see glustercli device --help. \
            Without a layout, each file is on one of the bricks. If there are several times as \
            many bricks as the layout needs, they form sets in the given order, and files are \
            distributed over the sets. The last brick of each set is its arbiter, but a thin \
            arbiter comes after all bricks. gd2 runs the thin arbiter if HOST is a node of the \
            cluster; otherwise, set it up there with setup-thin-arbiter.sh. force allows all that \
            the brick flags allow, and asks no questions.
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
    var words: [String] = []

    func run() async throws {
        try await running {
            let words = try CreateWords(words, force: forced.force, isSized: sized.size != nil)
            let operation = ChangeOperation(
                API.volumeCreate(body: request(words)), asking: question(words))
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            try render(volume, as: common.output, names: [volume.name]) {
                "volume \(volume.name) created; start it with "
                    + "glustercli volume start \(volume.name)\n"
            }
        }
    }

    private func question(_ words: CreateWords) -> String? {
        guard case .replicate(copies: 2, arbiter: false) = words.layout, !words.force,
            words.thinArbiter == nil
        else { return nil }
        return "Create volume \(name) with two copies and no arbiter? It is prone to "
            + "split-brain; replica 3 or an arbiter prevents that."
    }

    func request(_ words: CreateWords) -> VolCreateReq {
        var request = VolCreateReq(name: name, words, flags: flags.names)
        if sized.size != nil { sized.add(to: &request, words.layout) }
        return request
    }
}
