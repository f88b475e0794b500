public import RESTAPI

extension API {
    public static let glusterToolRun = APIRoute<Void, ToolRunReq, [ToolOutput]>(
        "GlusterToolRun", .post, "/v1/gluster-tools",
        "Run a `gluster system::` command on all nodes. For internal use by the gluster command.",
        traits: [.refusesKey])
}

/// A request to run `gluster system:: execute` or `copy file` on all nodes.
public struct ToolRunReq: Hashable, Sendable, Codable {
    /// Only root can write here, so a REST client cannot choose the command.
    public static let directory = "/run/gd2-tools"

    /// A UUID that names a file in `/run/gd2-tools` with the command, as a JSON array of strings.
    public var id: String

    public init(id: String) { self.id = id }

    /// Whether the command prints SSH keys. Each node signs such output, so that gd2-rest cannot
    /// add a key of its own.
    public static func printsKeys(_ line: [String]) -> Bool {
        ["gsec_create", "georep-sshkey.py"].contains { line.starts(with: ["execute", $0]) }
    }

    /// gd2-brickd writes each node's verified output to ``directory``, in a file that is named
    /// with this prefix and the node's ID.
    public var verifiedPrefix: String { id + ".verified." }
}

/// One node's result of a `gluster system::` command.
public struct ToolOutput: Hashable, Sendable, Codable {
    /// Name of the node.
    public var node: String
    /// The program's standard output, as a signed CMS message if it has SSH keys. Absent if the
    /// node was skipped because it is unreachable.
    public var output: String?

    public init(node: String, output: String?) {
        self.node = node
        self.output = output
    }
}
