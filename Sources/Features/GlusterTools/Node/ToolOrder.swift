import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// A command from root on one node, signed with that node's cluster key. gd2-brickd's sandbox hides
/// gd2-store's keys, so `openssl` signs and verifies outside it.
struct ToolOrder: Sendable, Codable {
    var id: TransactionID
    var atMs: Int64
    var arguments: [String]
    /// The text of the command's file on the signing node, or that node's output.
    var contents: String

    static let spool = ToolDirectory(root: ToolRunReq.directory)
    /// Marks a message as output. This is not a valid command, so output can never be run.
    private static let outputArguments = ["output"]

    /// `$1` is gd2-store's state directory, `$2` the input file and `$3` the output file.
    private static let preamble = #"""
        pki=$1/pki/$(sed -n 's/.*"cluster" *: *"\([0-9a-f-]*\)".*/\1/p' "$1/identity.json")

        """#
    private static let signing = #"""
        openssl cms -sign -binary -nodetach -signer "$pki/node.pem" -inkey "$pki/node.key" \
            -in "$2" -outform PEM -out "$3" && chmod 600 "$3"
        """#
    /// Prints the signer's name. Without the `-no-` options, any public CA would be trusted.
    private static let verifying = #"""
        openssl cms -verify -binary -CAfile "$pki/node-ca.pem" -no-CApath -no-CAstore \
            -purpose sslclient -inform PEM -in "$2" -out "$3" -signer "$3.pem" &&
            chmod 600 "$3" && openssl x509 -in "$3.pem" -noout -subject -nameopt RFC2253
        """#

    /// Signs the command that root has prepared under `id`.
    static func sign(_ id: String, on node: any NodeTools) async throws -> ToolCalls.Signed {
        guard let id = TransactionID(id) else {
            throw GD2Error(.invalid, "the command ID must be a UUID")
        }
        let now = ServiceClock.system.unixMs()
        // Otherwise, gd2-rest could replay a leftover command after its results have expired.
        let prepared = try spool.read(
            "\(id)", atMost: ToolLimits.fileBytes, sinceMs: now - ToolLimits.preparedMs)
        let arguments = try JSONDecoder().decode([String].self, from: Data(prepared.utf8))
        var order = ToolOrder(id: id, atMs: now, arguments: arguments, contents: "")
        if let file = try ToolCommand(arguments).file {
            order.contents = try ToolDirectory(root: node.directories.gluster)
                .read(file.name, in: file.directories, atMost: ToolLimits.fileBytes)
        }
        return ToolCalls.Signed(arguments: arguments, message: try await order.signed(on: node))
    }

    /// Signs this node's output together with the command's ID.
    func signOutput(_ output: String, on node: any NodeTools) async throws -> String {
        let now = ServiceClock.system.unixMs()
        let reply = ToolOrder(id: id, atMs: now, arguments: Self.outputArguments, contents: output)
        return try await reply.signed(on: node)
    }

    /// Verifies a message from ``signOutput(_:on:)``, and saves the output under its signed ID.
    static func collect(_ message: String, on node: any NodeTools) async throws {
        let (reply, signer) = try await verify(message, on: node)
        guard reply.arguments == outputArguments else {
            throw GD2Error(.invalid, "unexpected response from a node: expected command output")
        }
        let prefix = ToolRunReq(id: "\(reply.id)").verifiedPrefix
        try spool.write(reply.contents, to: "\(prefix)\(signer)")
    }

    private func signed(on node: any NodeTools) async throws -> String {
        let json = try String(decoding: JSONEncoder().encode(self), as: UTF8.self)
        return try await Self.openSSL(Self.signing, json, node).result
    }

    /// Verifies that a node of this cluster signed the message recently. Returns the message's
    /// contents and the signer.
    static func verify(_ message: String, on node: any NodeTools) async throws
        -> (order: ToolOrder, origin: PeerID)
    {
        let verified = try await openSSL(verifying, message, node)
        guard let origin = PeerID(String(verified.output.trimmingPrefix("subject=CN="))),
            await node.host(of: origin) != nil
        else {
            throw GD2Error(
                .notAllowed,
                "rejected a remote command because it was not signed by a node of this cluster")
        }
        let order = try JSONDecoder().decode(ToolOrder.self, from: Data(verified.result.utf8))
        let now = ServiceClock.system.unixMs()
        guard order.atMs > now - ToolLimits.signatureMs, order.atMs < now + ToolLimits.signatureMs
        else {
            throw GD2Error(
                .notAllowed,
                "rejected a command from another node because its timestamp is too far "
                    + "from this node's time; synchronize the nodes' clocks")
        }
        return (order, origin)
    }

    /// Passes `input` and the result in files, because they may contain a webhook's secret.
    private static func openSSL(_ script: String, _ input: String, _ node: any NodeTools)
        async throws -> (result: String, output: String)
    {
        guard input.utf8.count <= ToolLimits.messageBytes else {
            throw GD2Error(.tooLarge, "the command exceeds \(ToolLimits.messageBytes) bytes")
        }
        let name = UUID().uuidString
        let base = "\(spool.root)/\(name)"
        defer {
            for suffix in [".in", ".out", ".out.pem"] {
                try? FileManager.default.removeItem(atPath: base + suffix)
            }
        }
        try spool.write(input, to: name + ".in")
        let store = node.directories.state + "/../store"
        let run = try await node.runChecked(
            "/bin/sh", ["-c", preamble + script, "sh", store, base + ".in", base + ".out"],
            within: .seconds(ToolLimits.programSeconds))
        return (try spool.read(name + ".out", atMost: ToolLimits.messageBytes), run.output)
    }
}
