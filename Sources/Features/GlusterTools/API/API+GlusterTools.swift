public import RESTAPI

extension API {
    public static let glusterToolRun = APIRoute<Void, ToolRunReq, [ToolOutput]>(
        "GlusterToolRun", .post, "/v1/gluster-tools",
        "Run a gluster system:: command that root has prepared on this node.",
        traits: [.refusesKey])
}

/// A request to run `gluster system:: execute` or `copy file` on all nodes.
public struct ToolRunReq: Hashable, Sendable, Codable {
    /// Only root can write here, so a REST client cannot choose the command.
    public static let directory = "/run/gd2-tools"

    /// A UUID that names a file in `/run/gd2-tools` with the command, as a JSON array of strings.
    public var id: String

    public init(id: String) { self.id = id }
}

/// One node's result of a `gluster system::` command.
public struct ToolOutput: Hashable, Sendable, Codable {
    /// Name of the node.
    public var node: String
    /// The program's standard output. Absent if the node was skipped because it is unreachable.
    public var output: String?

    public init(node: String, output: String?) {
        self.node = node
        self.output = output
    }
}
