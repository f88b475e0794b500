import CLIClient
import FeatureAPI
import FeatureCommands
import RESTAPI

extension GlusterVerb {
    static let profile = GlusterVerb(
        name: "volume profile",
        usage: "<VOLNAME> {start|info [peek|incremental [peek]|cumulative|clear]|stop}",
        summary: "volume profile operations", least: 2
    ) { arguments, cluster in
        let volume = try await cluster.volume(arguments[0])
        guard cluster.call.isXML, arguments[1] == "info" else {
            let given = try GlusterArguments(
                arguments, cluster.call, required: ["<name>", "<action> ..."])
            let operation = try ReportOperation.profile(
                of: given.name, arguments: given.arguments(from: 1))
            guard cluster.call.isXML, let number = ["start": 1, "stop": 2][arguments[1]] else {
                return try await given.show(operation)
            }
            try await given.run(operation)
            return Reply(
                text: "",
                xml: [XML("volProfile", [XML("volname", volume.name), XML("profileOp", number)])])
        }
        let option = arguments.dropFirst().joined(separator: "-")
        let bricks = try await cluster.get(API.profileVolume(volume.id, option))
        // GF_CLI_STATS_INFO of GlusterFS's rpc/xdr/src/cli1-xdr.x.
        let start = [
            XML("volname", volume.name), XML("profileOp", 3), XML("brickCount", bricks.count),
        ]
        return Reply(text: "", xml: [XML("volProfile", start + bricks.map(\.glusterXML))])
    }
}

extension BrickProfileInfo {
    fileprivate var glusterXML: XML {
        let parts = [
            cumulative.map { XML("cumulativeStats", $0.glusterXML) },
            interval.map { XML("intervalStats", $0.glusterXML) },
        ]
        return XML("brick", [XML("brickName", name)] + parts.compactMap { $0 })
    }
}

extension ProfileStats {
    /// glusterd lists every block size up to 2 GiB, but only the operations that occurred.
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
        let fops = (calls ?? [:]).sorted { $0.key < $1.key }.map { name, call in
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
