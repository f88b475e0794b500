import ArgumentParser
import CLIClient
import Formats
package import GD2Error
package import RESTAPI

struct VolumeAddBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add-brick",
        abstract: "Add bricks to a volume to increase its capacity or replica count.",
        discussion: """
            Example:
              glustercli volume add-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b
              glustercli volume add-brick gv0 h{4..6}:/disk1/b --dry-run
              glustercli volume add-brick gv0 replica 3 h3:/disk1/b
              glustercli volume add-brick gv0 replica 3 arbiter 1 h3:/disk1/b
            To expand a replicated or dispersed volume, add complete replica or disperse sets, \
            such as 3 or 6 bricks for replica 3. Bricks form sets in the order listed.
            To add a replica or an arbiter to each set, specify a higher replica count. List the \
            new bricks for the first set, then for the second set, and so on. The new bricks must \
            be empty; they heal from the existing bricks.
            Clients stay connected, and use the new bricks for new directories. Until you \
            rebalance, files in existing directories are stored only on the old bricks.
            If a node with bricks of this volume is unreachable, bring it back online first. A \
            node that misses this change could later direct clients to the old bricks only. If you \
            cannot bring the node back, power it off or block all clients from reaching it, then \
            add --fence HOST to make the change without that node.
            The force argument allows several bricks of the same set on one node. It also implies \
            --reuse-bricks, --allow-root-dir, --allow-mount-as-brick and --create-brick-dir.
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
    var arguments: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let request = try request()
            let operation = ChangeOperation(try API.volumeExpand(name, body: request))
            guard let done = try await common.perform(operation.confirmingLosses(), change)
            else { return }
            let volume = try await done.volume(common.client)
            let count = request.bricks?.count ?? 0
            try common.report(volume, "expanded by \(count.counted("brick"))")
            if common.output == .table, volume.state != .created, request.replica == nil {
                try write(
                    "to move existing files to the new bricks, run: glustercli volume rebalance "
                        + "\(volume.name) start\n")
            }
        }
    }

    func request() throws(GD2Error) -> VolExpandReq {
        var request = try VolExpandReq(
            arguments: arguments, force: forced.force, flags: flags.names)
        request.fence = fences.field
        return request
    }
}

extension VolExpandReq {
    /// `arguments`: `[replica N [arbiter 1]] HOST:/PATH... [force]`.
    package init(arguments: [String], force: Bool, flags: [String: Bool]) throws(GD2Error) {
        var rest = arguments[...]
        let isLast = rest.last == "force"
        if isLast { rest.removeLast() }
        let replica = try Self.count(after: "replica", &rest)
        let arbiter = try Self.count(after: "arbiter", &rest)
        if let arbiter, arbiter != 1 || replica == nil {
            throw GD2Error(.invalid, "to add an arbiter, specify \"replica 3 arbiter 1\"")
        }
        var bricks: [BrickReq] = []
        for word in rest {
            let brick = try BrickSpec(validating: word)
            bricks.append(BrickReq(peerid: brick.host, path: "\(brick.path)"))
        }
        guard !bricks.isEmpty else {
            throw GD2Error(.invalid, "no bricks specified; list each new brick as HOST:/PATH")
        }
        self.init(bricks: bricks)
        self.replica = replica
        self.arbiter = arbiter
        self.force = isLast || force
        self.flags = flags
    }

    /// Consumes `word` and the number after it. Returns nil if the next argument is not `word`.
    private static func count(
        after word: String, _ rest: inout ArraySlice<String>
    ) throws(GD2Error) -> Int? {
        guard rest.first == word else { return nil }
        rest.removeFirst()
        guard let text = rest.popFirst(), let count = Int(text), count > 0 else {
            throw GD2Error(.invalid, "\(word) must be followed by a positive number")
        }
        return count
    }
}
