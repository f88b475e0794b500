import CLIClient
import FeatureAPI
import RESTAPI

extension GlusterVerb {
    /// The verbs that list volumes.
    static let volumeVerbs = [
        GlusterVerb(name: "volume list", usage: "", summary: "list the names of all volumes") {
            _, cluster in
            let names = try await cluster.volumes(nil).map(\.name)
            if names.isEmpty, !cluster.call.isXML { throw Nothing("No volumes present in cluster") }
            return Reply(
                text: names.map { $0 + "\n" }.joined(),
                xml: [
                    XML("volList", [XML("count", names.count)] + names.map { XML("volume", $0) })
                ])
        },
        GlusterVerb(
            name: "volume info", usage: "[all|<VOLNAME>]",
            summary: "show the configuration of one or all volumes", most: 1
        ) { arguments, cluster in
            if !cluster.call.isXML, let text = arguments.first.flatMap(brokeredInfo) {
                return Reply(text: text, xml: [])
            }
            do {
                var volumes = try await cluster.volumes(arguments.first)
                let shared = await cluster.sharedOptions()
                for index in volumes.indices { volumes[index].options.merge(shared) { $1 } }
                if volumes.isEmpty, !cluster.call.isXML { throw Nothing("No volumes present") }
                let counts = await cluster.snapshotCounts(of: volumes)
                return Reply(
                    text: volumes.map { $0.glusterText(counts[$0.name] ?? 0) }.joined(),
                    xml: [volumeInfo(volumes.map { $0.glusterXML(counts[$0.name] ?? 0) })])
            } catch var refusal as Refusal where refusal.number == Refusal.failed {
                guard arguments.first != nil else { throw refusal }
                refusal.message = "Volume does not exist"
                refusal.number = Refusal.noVolume
                refusal.xml = [volumeInfo([])]
                throw refusal
            }
        },
    ]

    private static func volumeInfo(_ volumes: [XML]) -> XML {
        XML("volInfo", [XML("volumes", volumes + [XML("count", volumes.count)])])
    }
}

extension GlusterCluster {
    /// Returns the cluster options, which glusterd lists with each volume. Omits any that the
    /// user's role cannot read.
    fileprivate func sharedOptions() async -> [String: String] {
        var shared: [String: String] = [:]
        let options = try? await get(API.getClusterOptions())
        for option in options ?? [] where option.modified && option.name != "cluster.op-version" {
            shared[option.name] = option.typedValue ?? option.value
        }
        guard let config = try? await get(API.snapshotConfigGet()) else {
            return shared
        }
        let usual = SnapConfig()
        if config.hardLimit != usual.hardLimit {
            shared["snap-max-hard-limit"] = "\(config.hardLimit)"
        }
        if config.softPercent != usual.softPercent {
            shared["snap-max-soft-limit"] = "\(config.softPercent)"
        }
        if config.autoDeletes { shared["auto-delete"] = "enable" }
        if config.activatesOnCreate { shared["snap-activate-on-create"] = "enable" }
        return shared
    }
}

extension VolumeInfo {
    private var isDistributed: Bool {
        type == .distributedReplicate || type == .distributedDisperse
    }

    /// The options as the user typed them, which is how glusterd shows them.
    var optionsAsTyped: [(key: String, value: String)] {
        var shown = options.merging(typedOptions ?? [:]) { $1 }
        // gd2 removes features.scrub when bitrot detection is disabled, but glusterd shows a value.
        if options["features.bitrot"] == "off" { shown["features.scrub"] = "Inactive" }
        return shown.sorted { $0.key < $1.key }
    }

    private var allBricks: [BrickInfo] { subvols.flatMap(\.bricks) }

    /// The replica count as glusterd defines it: a set's data bricks plus its arbiters.
    private var copies: Int { replicaCount + (arbiterCount ?? 0) }

    fileprivate func glusterText(_ snapshots: Int) -> String {
        let lines = [
            " ", "Volume Name: \(name)", "Type: \(type.rawValue)", "Volume ID: \(id)",
            "Status: \(state.rawValue)", "Snapshot Count: \(snapshots)",
            "Number of Bricks: \(layoutText)",
            "Transport-type: \(transport)", "Bricks:",
        ]
        let bricks = allBricks.enumerated().map { index, brick in
            "Brick\(index + 1): \(brick.host):\(brick.path)"
                + (brick.type == .arbiter ? " (arbiter)" : "")
        }
        let thinArbiter = thinArbiter.map { ["Thin-arbiter-path: \($0.host):\($0.path)"] } ?? []
        let options = optionsAsTyped.map { "\($0.key): \($0.value)" }
        return (lines + bricks + thinArbiter + ["Options Reconfigured:"] + options)
            .map { $0 + "\n" }.joined()
    }

    /// With the numbers of GlusterFS's cli/src/cli-rpc-ops.c and glusterd.h.
    fileprivate func glusterXML(_ snapshots: Int) -> XML {
        let kind =
            switch type {
            case .distribute: 0
            case .replicate: 2
            case .disperse: 4
            case .distributedReplicate: 7
            case .distributedDisperse: 9
            }
        let status =
            switch state {
            case .created: 0
            case .started: 1
            case .stopped: 2
            }
        return XML(
            "volume",
            [
                XML("name", name), XML("id", id), XML("status", status),
                XML("statusStr", state.rawValue), XML("snapshotCount", snapshots),
                XML("brickCount", allBricks.count), XML("distCount", subvols.count),
                XML("replicaCount", copies), XML("arbiterCount", arbiterCount ?? 0),
                XML("disperseCount", disperseCount ?? 0),
                XML("redundancyCount", disperseRedundancyCount ?? 0), XML("type", kind),
                XML("typeStr", type.rawValue), XML("transport", 0),
                XML("bricks", allBricks.map(Self.xml)), XML("optCount", options.count),
                XML(
                    "options",
                    optionsAsTyped.map { option in
                        XML("option", [XML("name", option.key), XML("value", option.value)])
                    }),
            ])
    }

    private static func xml(_ brick: BrickInfo) -> XML {
        let place = "\(brick.host):\(brick.path)"
        var element = XML("brick", place)
        element.attributes = [("uuid", brick.peerID)]
        element.children = [
            XML("name", place), XML("hostUuid", brick.peerID),
            XML("isArbiter", brick.type == .arbiter ? 1 : 0),
        ]
        element.isOnOneLine = true
        return element
    }
}

/// glusterd's message for an empty list. It goes to standard error, with exit status 0.
struct Nothing: Error {
    var line: String

    init(_ line: String) { self.line = line }
}
