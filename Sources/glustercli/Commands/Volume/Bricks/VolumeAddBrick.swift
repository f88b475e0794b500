import ArgumentParser
import CLIClient
package import GD2Error
package import RESTAPI

struct VolumeAddBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add-brick",
        abstract: "Add bricks to a volume, for more room or more copies.",
        discussion: """
            Example:
              glustercli volume add-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b
              glustercli volume add-brick gv0 h{4..6}:/disk1/b --dry-run
              glustercli volume add-brick gv0 replica 3 h3:/disk1/b
              glustercli volume add-brick gv0 replica 3 arbiter 1 h3:/disk1/b
            A replicate or disperse volume takes whole sets: as many bricks as one of its sets \
            has, or a multiple. They form sets in the given order.
            With a higher replica count, each set gets more copies, or an arbiter: give the new \
            bricks of the first set, then those of the second, and so on. They must be empty, and \
            the others fill them.
            Clients continue, and use the new bricks for directories that are made from now on. \
            Files in older directories stay on, and go to, the bricks that were there before.
            If another node with bricks of the volume does not answer, start it first. If that is \
            impossible, power it off or make sure that no client can reach it, and name it with \
            --fence: started alone, it would send clients to the old bricks only.
            force allows several bricks of a set on one host and all that the brick flags allow.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var fences: FenceOption
    @OptionGroup var flags: BrickFlags
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: ArgumentHelp(
            "[replica N [arbiter 1]] HOST:/PATH... [force]",
            valueName: "bricks"))
    var words: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let request = try request()
            guard let done = try await common.perform(API.volumeExpand(name, body: request), change)
            else { return }
            let volume = try await done.volume(common.client)
            let count = request.bricks?.count ?? 0
            try common.report(volume, "has \(count) more \(count == 1 ? "brick" : "bricks")")
            if common.output == .table, volume.state != .created, request.replica == nil {
                try write(
                    "to move existing files to the new bricks, run: glustercli volume rebalance "
                        + "\(volume.name) start\n")
            }
        }
    }

    func request() throws(GD2Error) -> VolExpandReq {
        var request = try VolExpandReq(words: words, force: forced.force, flags: flags.names)
        request.fence = fences.field
        return request
    }
}

extension VolExpandReq {
    /// `words`: `[replica N [arbiter 1]] HOST:/PATH... [force]`.
    package init(words: [String], force: Bool, flags: [String: Bool]) throws(GD2Error) {
        var rest = words[...]
        let isLast = rest.last == "force"
        if isLast { rest.removeLast() }
        let replica = try Self.count(after: "replica", &rest)
        let arbiter = try Self.count(after: "arbiter", &rest)
        if let arbiter, arbiter != 1 || replica == nil {
            throw GD2Error(.invalid, "an arbiter needs \"replica 3 arbiter 1\"")
        }
        var bricks: [BrickReq] = []
        for word in rest {
            let brick = try BrickSpec(validating: word)
            bricks.append(BrickReq(peerid: brick.host, path: "\(brick.path)"))
        }
        guard !bricks.isEmpty else {
            throw GD2Error(.invalid, "name the new bricks; add HOST:/PATH for each")
        }
        self.init(bricks: bricks)
        self.replica = replica
        self.arbiter = arbiter
        self.force = isLast || force
        self.flags = flags
    }

    /// Nil, and nothing taken, unless `word` comes next.
    private static func count(
        after word: String, _ rest: inout ArraySlice<String>
    ) throws(GD2Error) -> Int? {
        guard rest.first == word else { return nil }
        rest.removeFirst()
        guard let text = rest.popFirst(), let count = Int(text), count > 0 else {
            throw GD2Error(.invalid, "\(word) must be followed by a number above 0")
        }
        return count
    }
}
