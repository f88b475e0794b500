import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import Glibc
import RESTAPI

extension GlusterVerb {
    static let snapshotStateVerbs = [
        activation("Activate", "<snapname> [force]"), activation("Deactivate", "<snapname>"),
        GlusterVerb(
            name: "snapshot status", usage: "[(snapname | volume <volname>)]",
            summary: "Snapshot Status.", title: "Snapshot Status ", namesVolume: false
        ) { arguments, cluster in
            var all: [SnapStatus] = []
            for listed in try await cluster.snapshots(SnapshotSyntax.selection(arguments)) {
                all.append(try await cluster.get(API.snapshotStatus(listed.info.name)))
            }
            return Reply(
                text: all.isEmpty ? noSnapshots : all.map(\.text).joined(),
                xml: [XML("snapStatus", [XML("snapshots", all.map(\.xml))])])
        },
        GlusterVerb(
            name: "snapshot config",
            usage:
                "[volname] ([snap-max-hard-limit <count>] [snap-max-soft-limit <percent>]) | "
                + "([auto-delete <enable|disable>])| ([activate-on-create <enable|disable>])",
            summary: "Snapshot Config.", title: "Snapshot Config ", namesVolume: false
        ) { arguments, cluster in
            let given = try GlusterArguments(
                arguments, cluster.call, required: [], accepting: .hyphens)
            let spec = try SnapshotSyntax.config(given.arguments)
            if let name = spec.volume { _ = try await cluster.origin(name) }
            var config = try await cluster.get(API.snapshotConfigGet())
            guard !spec.settings.isEmpty else {
                config.volumes = config.volumes.filter { [nil, $0.key].contains(spec.volume) }
                return Reply(text: config.text, xml: [config.xml])
            }
            try SnapshotSyntax.check(spec, against: config)
            if spec.changesLimit {
                try given.confirmOnTerminal(
                    "Change the snapshot limit? Once the limit is reached, you cannot create "
                        + "more snapshots. If auto-delete is enabled, the oldest snapshots are "
                        + "deleted instead.")
            }
            try await given.common.change(API.snapshotConfigSet(body: spec))
            return spec.reply
        },
    ]

    private static func activation(_ verb: String, _ usage: String) -> GlusterVerb {
        let word = verb.lowercased()
        return GlusterVerb(
            name: "snapshot \(word)", usage: usage, summary: "\(verb) snapshot volume.", least: 1,
            title: "snapshot \(word)", namesVolume: false
        ) { arguments, cluster in
            let isActivation = word == "activate"
            let given = try GlusterArguments(
                arguments, cluster.call, accepting: isActivation ? .force : .none)
            let (name, rest) = (given.name, given.arguments(from: 1))
            guard rest.isEmpty || (isActivation && rest == ["force"]) else { throw SyntaxRefusal() }
            let isForced = given.isForced || !rest.isEmpty
            let found = try await cluster.snapshot(
                name, or: Refusal("Snapshot (\(name)) does not exist.", .noSnapshot))
            let repeated = Refusal("Snapshot \(name) is already \(word)d.", .invalid)
            if isActivation {
                guard isForced || found.info.state != .started else { throw repeated }
                try await given.common.change(SnapshotOperations.activate(name, force: isForced))
            } else {
                try given.confirmOnTerminal(
                    "Deactivate snapshot \(name)? Clients will lose access.")
                // A snapshot that is not started can still have a partial activation to undo.
                do { try await given.common.change(SnapshotOperations.deactivate(name)) } catch let
                    error as GD2Error where error.fields["already"] != nil
                { throw repeated }
            }
            return Reply(
                text: "Snapshot \(word): \(name): Snap \(word)d successfully\n",
                xml: [XML("snap\(verb)", [found.info.element("snapshot")])])
        }
    }
}

extension GlusterArguments {
    /// Prompts before a reversible change. Scripts may make such a change without `--mode=script`.
    func confirmOnTerminal(_ prompt: String) throws {
        if isatty(STDIN_FILENO) == 1 { try common.confirm(prompt) }
    }
}

extension SnapConfigReq {
    fileprivate var changesLimit: Bool { settings.keys.contains { $0.hasSuffix("limit") } }

    fileprivate var reply: Reply {
        let elements = [
            SnapshotSyntax.hardLimit: "newHardLimit", SnapshotSyntax.softLimit: "newSoftLimit",
            "auto-delete": "autoDelete", "activate-on-create": "activateOnCreate",
        ]
        let sorted = settings.sorted { $0.key < $1.key }
        let values = sorted.map { XML(elements[$0.key] ?? $0.key, $0.value) }
        var changed = XML("systemConfig", values)
        if let volume { changed = XML("volumeConfig", [XML("name", volume)] + values) }
        let scope = volume ?? (sorted.count == 1 ? "System" : "system")
        let result = changesLimit ? "for \(scope) set successfully" : "successfully set"
        let names = sorted.map(\.key).joined(separator: " & ")
        return Reply(
            text: "snapshot config: \(names) \(result)\n", xml: [XML("snapConfig", [changed])])
    }
}

extension SnapBrickStatus {
    fileprivate var fields: [(label: String, element: String, value: String)] {
        let isOnline = brick.online == true
        // The state is unknown if the brick's node is unreachable.
        let running = brick.online == nil ? "N/A" : isOnline ? "Yes" : "No"
        return [
            ("Brick Path", "path", "\(brick.info.host):\(brick.info.path)"),
            ("Volume Group", "volumeGroup", disk?.group ?? "N/A"),
            ("Brick Running", "brick_running", running),
            ("Brick PID", "pid", isOnline ? "\(brick.pid)" : "N/A"),
            ("Data Percentage", "data_percentage", disk?.dataPercent?.description ?? "N/A"),
            ("LV Size", "lvSize", disk.flatMap { Int64($0.size) }.map { glusterSize($0) } ?? "N/A"),
        ]
    }
}

extension SnapStatus {
    fileprivate var text: String {
        let blocks = bricks.map {
            $0.fields.map { "\t\($0.label.padded(17)) :   \($0.value)\n" }.joined()
        }
        return "\nSnap Name : \(name)\nSnap UUID : \(id)\n\n" + blocks.joined(separator: "\n")
    }

    fileprivate var xml: XML {
        let all = bricks.map { XML("brick", $0.fields.map { XML($0.element, $0.value) }) }
        return XML(
            "snapshot",
            [
                XML("name", name), XML("uuid", id), XML("volCount", 1),
                XML("volume", [XML("brickCount", all.count)] + all),
            ])
    }
}

extension SnapConfig {
    private func word(_ isOn: Bool) -> String { isOn ? "enable" : "disable" }

    fileprivate var text: String {
        var lines = [
            "", "Snapshot System Configuration:", "snap-max-hard-limit : \(hardLimit)",
            "snap-max-soft-limit : \(softPercent)%",
            "auto-delete : \(word(autoDeletes))", "activate-on-create : \(word(activatesOnCreate))",
            "", "Snapshot Volume Configuration:",
        ]
        for (name, own) in volumes.sorted(by: { $0.key < $1.key }) {
            let (hard, soft) = limits(of: name)
            lines += [
                "", "Volume : \(name)", "snap-max-hard-limit : \(own)",
                "Effective snap-max-hard-limit : \(hard)",
                "Effective snap-max-soft-limit : \(soft) (\(softPercent)%)",
            ]
        }
        return lines.map { $0 + "\n" }.joined()
    }

    fileprivate var xml: XML {
        let system = [
            XML("hardLimit", hardLimit), XML("softLimit", "\(softPercent)%"),
            XML("autoDelete", word(autoDeletes)), XML("activateOnCreate", word(activatesOnCreate)),
        ]
        let all = volumes.sorted { $0.key < $1.key }.map { name, own in
            XML(
                "volume",
                [
                    XML("name", name), XML("hardLimit", own),
                    XML("effectiveHardLimit", limits(of: name).hard),
                    XML("softLimit", limits(of: name).soft),
                ])
        }
        return XML("snapConfig", [XML("systemConfig", system), XML("volumeConfig", all)])
    }
}
