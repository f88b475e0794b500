import ArgumentParser
import CLIClient
package import GD2Error
package import RESTAPI

struct VolumeReplaceBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace-brick",
        abstract: "Replace a brick with an empty one, which is then healed.",
        discussion: """
            Example:
              glustercli volume replace-brick gv0 h3:/disk1/b h3:/disk2/b
              glustercli volume replace-brick gv0 h3:/disk1/b h4:/disk1/b --fence h3 --yes
            The volume must be started, and the other bricks in the same replica or disperse set \
            must have all the data. The command returns when the new brick is online; healing \
            continues in the background. If gd2 created the old brick (volume create --size), \
            it goes to gd2's brick trash (see glustercli trash list); otherwise, its files are \
            kept. The new directory must be empty, even with --reuse-bricks.
            If a node with bricks of this volume is unreachable, bring it back online first. A \
            node that misses this change could later direct clients to the old brick. If you \
            cannot bring the node back, power it off or block all clients from reaching it, then \
            add --fence HOST.
            The --force flag allows two bricks of the same set on one node, but never discards \
            data. It also implies --reuse-bricks, --allow-root-dir, --allow-mount-as-brick and \
            --create-brick-dir.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var discard: DiscardOption
    @OptionGroup var fences: FenceOption
    @OptionGroup var flags: BrickFlags
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("The brick to replace.", valueName: "old HOST:/PATH"))
    var old: String
    @Argument(
        help: ArgumentHelp(
            "The new brick. For a volume by size, omit it to create the brick on a device.",
            valueName: "new HOST:/PATH"))
    var new: String?
    @Argument(
        help: ArgumentHelp(
            "The keywords \"force\" and \"commit force\" are equivalent to --force.",
            valueName: "commit force"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let replacement = try self.new.map {
                try BrickReplacement(
                    old: self.old, new: $0, arguments: arguments, force: forced.force)
            }
            let (old, new) = (try BrickSpec(validating: self.old), replacement?.new)
            let onDevice = ReplaceBrickReq(
                oldPeer: old.host, oldPath: "\(old.path)", newPeer: nil, newPath: nil)
            var body = replacement?.body(flags: flags.names) ?? onDevice
            body.fence = fences.field
            body.discardData = discard.field
            let request = try API.replaceBrick(name, body: body)
            let operation = ChangeOperation(request) { common in
                try await common.confirm(
                    Self.prompt(name, old, new, fences.fence), withPlanOf: request,
                    discardsData: discard.discardData)
            }
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            try common.report(
                volume,
                "updated: replaced brick \(old.host):\(old.path) with \(Self.place(new)); "
                    + "the new brick is healing")
        }
    }

    private static func place(_ new: BrickSpec?) -> String {
        new.map { "\($0.host):\($0.path)" } ?? "a brick on a device"
    }

    static func prompt(
        _ name: String, _ old: BrickSpec, _ new: BrickSpec?, _ fence: [String]
    ) -> String {
        let prompt =
            "Replace \(old.host):\(old.path) with \(place(new)) in volume \(name)?"
        guard !fence.isEmpty else { return prompt }
        let names = fence.joined(separator: ", ")
        let (they, have) = fence.count == 1 ? ("it", "has") : ("they", "have")
        return prompt
            + " Keep clients from connecting to \(names) "
            + "until \(they) \(have) received this change. "
            + "Otherwise, clients could write to the old brick, and those writes would be lost."
    }
}

/// Parses `OLD NEW [[commit] force]`, the syntax of `gluster`.
package struct BrickReplacement {
    let old: BrickSpec
    let new: BrickSpec
    private let isForced: Bool

    package init(old: String, new: String, arguments: [String], force: Bool) throws(GD2Error) {
        isForced = try Self.force(arguments) || force
        self.old = try BrickSpec(validating: old)
        self.new = try BrickSpec(validating: new)
    }

    package func body(flags: [String: Bool]) -> ReplaceBrickReq {
        var body = ReplaceBrickReq(old, new, flags: flags)
        body.force = isForced
        return body
    }

    static func force(_ arguments: [String]) throws(GD2Error) -> Bool {
        switch arguments {
        case []: return false
        case ["force"], ["commit", "force"]: return true
        default:
            throw GD2Error(
                .invalid,
                "unexpected argument \"\(arguments.joined(separator: " "))\"; expected \"force\" "
                    + "or \"commit force\"")
        }
    }
}

extension ReplaceBrickReq {
    init(_ old: BrickSpec, _ new: BrickSpec, flags: [String: Bool]) {
        self.init(
            oldPeer: old.host, oldPath: "\(old.path)", newPeer: new.host, newPath: "\(new.path)")
        self.flags = flags
    }
}
