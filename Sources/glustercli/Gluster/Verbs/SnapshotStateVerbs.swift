import CLIClient
import FeatureAPI
import FeatureCommands
import RESTAPI

extension GlusterVerb {
    static let snapshotStateVerbs = [
        activation("Activate", "<snapname> [force]"), activation("Deactivate", "<snapname>"),
        GlusterVerb(
            name: "snapshot status", usage: "[(snapname | volume <volname>)]",
            summary: "Snapshot Status."
        ) { arguments, cluster in
            var all: [SnapStatus] = []
            for listed in try await cluster.snapshots(arguments) {
                all.append(
                    try await cluster.get(API.snapshotStatus(listed.snapshot.info.name)))
            }
            return Reply(
                text: all.isEmpty ? "No snapshots present\n" : all.map(\.text).joined(),
                xml: [XML("snapStatus", [XML("snapshots", all.map(\.xml))])])
        },
        GlusterVerb(
            name: "snapshot config",
            usage:
                "[volname] ([snap-max-hard-limit <count>] [snap-max-soft-limit <percent>]) | "
                + "([auto-delete <enable|disable>])| ([activate-on-create <enable|disable>])",
            summary: "Snapshot Config.", title: "snapshot config", namesVolume: false
        ) { arguments, cluster in
            let spec = SnapConfigReq(arguments: arguments)
            if let name = spec.volume { _ = try await cluster.volume(name) }
            if !spec.settings.isEmpty {
                let given = try GlusterArguments(arguments, cluster.call, required: [])
                let body = SnapConfigReq(arguments: given.arguments)
                if !body.settings.isEmpty {
                    try await given.common.change(API.snapshotConfigSet(body: body))
                }
            }
            var config = try await cluster.get(API.snapshotConfigGet())
            config.volumes = config.volumes.filter { [nil, $0.key].contains(spec.volume) }
            let names = spec.settings.keys.sorted().joined(separator: " & ")
            let done =
                names.hasSuffix("limit")
                ? "for \(spec.volume ?? "System") set successfully" : "successfully set"
            return Reply(
                text: names.isEmpty ? config.text : "snapshot config: \(names) \(done)\n",
                xml: [config.xml])
        },
    ]

    private static func activation(_ verb: String, _ usage: String) -> GlusterVerb {
        let word = verb.lowercased()
        return GlusterVerb(
            name: "snapshot \(word)", usage: usage, summary: "\(verb) snapshot volume.", least: 1,
            title: "snapshot \(word)", namesVolume: false
        ) { arguments, cluster in
            let isActivation = word == "activate"
            // The arguments after the name are glustercli's flags without their hyphens.
            let given = try GlusterArguments(
                [arguments[0]] + arguments.dropFirst().map { "--\($0)" }, cluster.call,
                accepting: isActivation ? .force : .none)
            try await given.common.change(
                isActivation
                    ? SnapshotOperations.activate(given.name, force: given.isForced)
                    : SnapshotOperations.deactivate(given.name))
            return try await Reply(
                text: "Snapshot \(word): \(arguments[0]): Snap \(word)d successfully\n",
                xml: [XML("snap\(verb)", [cluster.snapshot(arguments[0]).info.element("snapshot")])]
            )
        }
    }
}

extension SnapBrickStatus {
    fileprivate var fields: [(label: String, element: String, value: String)] {
        let isOnline = brick.online == true
        return [
            ("Brick Path", "path", "\(brick.info.host):\(brick.info.path)"),
            ("Volume Group", "volumeGroup", disk?.group ?? "N/A"),
            ("Brick Running", "brick_running", isOnline ? "Yes" : "No"),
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
