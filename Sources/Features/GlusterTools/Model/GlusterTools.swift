package import Feature

extension Feature {
    /// Serves `gluster system:: execute` and `copy file` for GlusterFS's own tools.
    package static let glusterTools = Feature(name: "gluster-tools")
}

/// These commands amount to root access on every node, so gd2-rest only relays them. gd2-brickd
/// signs a command that root has written to disk, and every node verifies the signature.
package enum ToolCalls {
    package struct Signed: Sendable, Codable {
        /// An unsigned copy of the command, for gd2-rest.
        package var arguments: [String]
        /// A CMS message (RFC 5652) in PEM format.
        package var message: String

        package init(arguments: [String], message: String) {
            self.arguments = arguments
            self.message = message
        }
    }

    package enum Progress: Hashable, Sendable, Codable {
        case running
        case done(output: String)
    }

    /// Takes the ID of a prepared command.
    package static let sign = NodeAction<String, Signed>("gluster-tools.sign", from: .ownNode)
    /// Takes a signed message, and runs its command at most once. Never throws `unavailable` or
    /// `timedOut`, so that those codes identify an unreachable node.
    package static let run = NodeAction<String, Progress>("gluster-tools.run")
    /// Takes one node's signed output, verifies it and saves it for root's `gluster`.
    package static let collect = NodeAction<String, Bool>("gluster-tools.collect", from: .ownNode)
}

package enum ToolLimits {
    package static let fileBytes = 256 << 10
    package static let messageBytes = 1 << 20
    package static let argumentBytes = 4_096
    package static let programSeconds = 40
    /// Shorter than the timeout of a node call.
    package static let callWait = Duration.seconds(4)
    /// How many times a node is polled. The total wait exceeds a program's time limit, but not the
    /// timeout of a REST request.
    package static let calls = 12
    /// How long a prepared command can be signed. An interrupted `gluster` leaves its file behind.
    package static let preparedMs: Int64 = 5 * 60_000
    /// How far a signature's time may be from the node's clock.
    package static let signatureMs: Int64 = 10 * 60_000
    /// Results are kept until their signatures have expired, so that no command runs twice.
    package static let resultMinutes = 30
}
