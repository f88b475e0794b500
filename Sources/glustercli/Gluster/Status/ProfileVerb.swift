import CLIClient
import FeatureAPI
import FeatureCommands
import RESTAPI

extension GlusterVerb {
    static let profile = GlusterVerb(
        name: "volume profile", usage: GlusterProfile.usage, summary: "volume profile operations",
        least: 2
    ) { arguments, cluster in
        let request = try GlusterProfile(arguments.dropFirst().map { $0.lowercased() })
        return try await request.run(on: cluster.volume(arguments[0]), cluster)
    }
}

/// The arguments after the volume's name in `volume profile` (GlusterFS cli/src/cli-cmd-parser.c,
/// `cli_cmd_volume_profile_parse`).
struct GlusterProfile {
    /// `start`, `stop` or `info`.
    let action: String
    /// The `option` parameter of the route for `info`.
    let option: String

    static let usage =
        "<VOLNAME> {start|info [peek|incremental [peek]|cumulative|clear]|stop} [nfs]"

    /// Like a glusterd that was built without Gluster NFS, ignores `nfs` and unknown keywords.
    init(_ arguments: [String]) throws(SyntaxRefusal) {
        guard let action = GlusterVerb.match(arguments.first ?? "", ["start", "stop", "info"]),
            arguments.count <= (action == "info" ? 4 : 2)
        else { throw SyntaxRefusal() }
        let rest = Array(arguments.dropFirst())
        self.action = action
        if rest.starts(with: ["incremental", "peek"]) {
            option = "info-incremental-peek"
        } else if let mode = rest.first,
            ["peek", "incremental", "cumulative", "clear"].contains(mode)
        {
            option = "info-\(mode)"
        } else {
            option = "info"
        }
    }

    func run(on volume: VolumeInfo, _ cluster: GlusterCluster) async throws -> Reply {
        // `gf1_cli_stats_op` of GlusterFS's rpc/xdr/src/cli1-xdr.x.
        let number = ["start": 1, "stop": 2][action] ?? 3
        var xml = [XML("volname", volume.name), XML("profileOp", number)]
        if let problem = problem(with: volume) {
            var refusal = Refusal(problem)
            refusal.xml = [XML("volProfile", xml)]
            throw refusal
        }
        guard action == "info" else {
            let operation = try ReportOperation.profile(of: volume.name, arguments: [action])
            _ = try await operation.run(cluster.common)
            let verb = action == "start" ? "Starting" : "Stopping"
            return Reply(
                text: "\(verb) volume profile on \(volume.name) has been successful \n",
                xml: [XML("volProfile", xml)])
        }
        let all = try await cluster.get(API.profileVolume(volume.id, option))
        for brick in all {
            if let message = brick.message { cluster.warn(omitting: brick.name, message) }
        }
        let bricks = all.filter { $0.message == nil }
        if bricks.isEmpty, !cluster.call.isXML {
            throw Nothing("All bricks of volume \(volume.name) are down.")
        }
        let isCleared = option == "info-clear"
        xml += [XML("brickCount", bricks.count)] + bricks.map { $0.glusterXML(isCleared) }
        // glustercli adds an empty line after each cleared brick.
        let texts = bricks.map { String($0.text(isCleared: isCleared).dropLast(isCleared ? 1 : 0)) }
        return Reply(text: texts.joined(), xml: [XML("volProfile", xml)])
    }

    private func problem(with volume: VolumeInfo) -> String? {
        if volume.isProfiled == (action == "start") {
            let state = volume.isProfiled ? "already" : "not"
            return "Profile on Volume \(volume.name) is \(state) started"
        }
        guard action == "info", volume.state != .started else { return nil }
        return "Volume \(volume.name) is not started."
    }
}

extension VolumeInfo {
    var isProfiled: Bool {
        options["diagnostics.count-fop-hits"] == "on"
            && options["diagnostics.latency-measurement"] == "on"
    }
}

extension BrickProfileInfo {
    fileprivate func glusterXML(_ isCleared: Bool) -> XML {
        var children = [XML("brickName", name)]
        if isCleared { children.append(XML("clearStats", "Cleared stats.")) }
        if let cumulative { children.append(XML("cumulativeStats", cumulative.glusterXML)) }
        if let interval { children.append(XML("intervalStats", interval.glusterXML)) }
        return XML("brick", children)
    }
}

extension ProfileStats {
    /// glusterd lists every block size up to 2 GiB, but only the operations that were timed.
    fileprivate var glusterXML: [XML] {
        let known = Dictionary(blocks.map { ($0.size, $0) }) { first, _ in first }
        let sizes = (0..<32).map { UInt64(1) << $0 }.map { size in
            XML(
                "block",
                [
                    XML("size", size), XML("reads", known[size]?.reads ?? 0),
                    XML("writes", known[size]?.writes ?? 0),
                ])
        }
        let timed = (calls ?? [:]).filter { $0.value.average != "0" }
        let fops = timed.sorted { $0.key < $1.key }.map { name, call in
            XML(
                "fop",
                [
                    XML("name", name), XML("hits", call.hits), XML("avgLatency", call.average),
                    XML("minLatency", call.shortest), XML("maxLatency", call.longest),
                ])
        }
        return [
            XML("blockStats", sizes), XML("fopStats", fops), XML("duration", duration),
            XML("totalRead", dataRead), XML("totalWrite", dataWritten),
        ]
    }
}
