import CLIClient
import FeatureAPI
import FoundationEssentials
import GD2Client
import Glibc
import HostSystem
import RESTAPI

/// The commands that GlusterFS's own scripts run.
extension GlusterVerb {
    static let systemVerbs = [
        GlusterVerb(
            name: "system:: getwd", usage: "", summary: "query glusterd work directory", most: 0
        ) { _, _ in Reply(text: workDirectory + "\n", xml: []) },
        GlusterVerb(
            name: "system:: uuid", usage: "get", summary: "get uuid of this node", least: 1, most: 1
        ) { arguments, cluster in
            guard arguments == ["get"], let id = try await cluster.peers().first?.id else {
                throw Refusal(
                    "a node's UUID is read-only; to show it, run gluster system:: uuid get")
            }
            return Reply(text: "UUID: \(id)\n", xml: [XML("uuidGenerate", [XML("uuid", id)])])
        },
        GlusterVerb(
            name: "system:: getspec", usage: "<VOLNAME>",
            summary: "print a volume's client volfile",
            least: 1, most: 1
        ) { arguments, _ in Reply(text: try LocalPmap.volfile(arguments[0]) + "\n", xml: []) },
        GlusterVerb(
            name: "system:: portmap", usage: "brick2port <BRICK>",
            summary: "print the port of a brick path on this node", least: 2, most: 2
        ) { arguments, _ in
            guard arguments[0] == "brick2port" else {
                throw Refusal("unrecognized word: \(arguments[0]) (position 2)")
            }
            return Reply(text: "\(try LocalPmap.port(of: arguments[1]))\n", xml: [])
        },
        GlusterVerb(
            name: "system:: copy", usage: "file <filename>",
            summary: "copy a file to all nodes (used by GlusterFS tools)", least: 2, most: 2
        ) { arguments, cluster in
            guard arguments[0] == "file" else {
                throw Refusal("unrecognized word: \(arguments[0]) (position 2)")
            }
            _ = try await runOnAllNodes(["copy", arguments[1]], cluster)
            return Reply(text: "Successfully copied file.\n", xml: [])
        },
        GlusterVerb(
            name: "system:: execute", usage: "<command> <args>",
            summary: "run a helper program on all nodes (used by GlusterFS tools)", least: 1
        ) { arguments, cluster in try await execute(arguments, cluster) },
        GlusterVerb(
            name: "system:: mount", usage: "<label> <args...>",
            summary: "request a mount for geo-replication", least: 2
        ) { arguments, _ in
            let volume =
                arguments.first { $0.hasPrefix("volfile-id=") }?.trimmingPrefix("volfile-id=") ?? ""
            let directory = MountBroker.directory(of: arguments[0])
            var (outside, inside) = (stat(), stat())
            guard stat(directory, &outside) == 0, stat("\(directory)/\(volume)", &inside) == 0,
                outside.st_dev != inside.st_dev
            else {
                throw Refusal(
                    "volume \(volume) is not mounted for user \(arguments[0]) on this node; "
                        + "see glustercli geo-replication accept --help"
                )
            }
            return Reply(text: "\(directory)/\(volume)\n", xml: [])
        },
        // All workers share the mount, and gd2-brickd unmounts it when the volume stops.
        GlusterVerb(
            name: "system:: umount", usage: "<path> [lazy]",
            summary: "release a geo-replication mount",
            least: 1, most: 2
        ) { arguments, _ in
            guard arguments.count == 1 || arguments[1] == "lazy" else {
                throw Refusal("\nUsage:\nsystem:: umount <path> [lazy]\n")
            }
            return nil
        },
    ]

    private static let workDirectory = "/var/lib/glusterd"

    /// Follows `cli_cmd_sys_exec_cbk` and `gf_cli_sys_exec_cbk` in GlusterFS's cli/src.
    private static func execute(_ arguments: [String], _ cluster: GlusterCluster) async throws
        -> Reply
    {
        let line = arguments[0].split(separator: " ").map(String.init) + arguments.dropFirst()
        let output = try await runOnAllNodes(["execute"] + line, cluster)
        guard line.first == "gsec_create" else {
            return Reply(
                text: output.isEmpty ? "Command executed successfully.\n" : output, xml: [])
        }
        let path = workDirectory + "/geo-replication/common_secret.pem.pub"
        try DurableFile.replace(path, with: Array(output.utf8))
        return Reply(text: "Common secret pub file present at \(path)\n", xml: [])
    }

    /// Returns the nodes' output. The command goes through a file, which proves to gd2-brickd that
    /// it comes from root.
    private static func runOnAllNodes(_ line: [String], _ cluster: GlusterCluster) async throws
        -> String
    {
        guard geteuid() == 0 else { throw Refusal("only root can run system:: \(line[0])") }
        let id = UUID().uuidString.lowercased()
        let path = "\(ToolRunReq.directory)/\(id)"
        mkdir(ToolRunReq.directory, 0o700)
        try DurableFile.replace(path, with: Array(JSONEncoder().encode(line)))
        defer { unlink(path) }
        let request = API.glusterToolRun(body: ToolRunReq(id: id))
        var text = ""
        for result in try await cluster.common.changeCluster(request).value {
            guard let output = result.output else {
                writeError("warning: skipped unreachable node \(result.node)")
                continue
            }
            if !output.isEmpty { text += output + "\n" }
        }
        // Keys are never taken from the response, because gd2-rest could have changed them.
        return try ToolRunReq.printsKeys(line) ? verifiedOutput(of: ToolRunReq(id: id)) : text
    }

    /// Returns the output whose signatures gd2-brickd has verified.
    private static func verifiedOutput(of request: ToolRunReq) throws -> String {
        let names = try FileManager.default.contentsOfDirectory(atPath: ToolRunReq.directory)
            .filter { $0.hasPrefix(request.verifiedPrefix) }
        guard !names.isEmpty else {
            throw Refusal("cannot collect SSH keys: no node returned keys with a valid signature")
        }
        var text = ""
        for name in names.sorted() {
            let path = "\(ToolRunReq.directory)/\(name)"
            text += try String(contentsOfFile: path, encoding: .utf8) + "\n"
            unlink(path)
        }
        return text
    }

    /// Returns `volume info` for a geo-replication user, who has no access to gd2-rest.
    static func brokeredInfo(of volume: String) -> String? {
        guard getuid() != 0, !volume.contains("/"), let user = getpwuid(getuid())?.pointee.pw_name
        else { return nil }
        return try? String(
            contentsOfFile: "\(MountBroker.directory(of: String(cString: user)))/\(volume).info",
            encoding: .utf8)
    }
}
