import Feature
import Formats
import GD2Error
import GlusterModel

/// What a node is told while gd2 takes glusterd's place.
enum GlusterdOrder: String, Sendable, Codable {
    /// glusterd is to stay for now, although gd2 gets its volumes.
    case stay
    /// The bricks are to go on without glusterd.
    case keepBricks
    /// glusterd is to stand still until its end, or for ``heldFor``.
    case hold
    case look
    case end
    /// gd2-pmap is to take its place.
    case replace
    /// glusterd is to take the place of gd2-pmap again.
    case restore
    /// glusterd's files are to be moved aside.
    case archive

    static let ask = NodeAction<GlusterdOrder, GlusterdState>("glusterd-import.order")
    static let handler = NodeHandler(ask) { order, node throws(GD2Error) in
        try await LocalGlusterd().follow(order, on: node)
    }

    /// The ids of the nodes that this glusterd is connected to, with its own.
    static let connected = NodeQuery<Bool, Set<PeerID>>("glusterd-import.connected")
    static let connectedHandler = NodeHandler(connected) { _, node throws(GD2Error) in
        guard LocalGlusterd().state == .running else { return [] }
        let list = try await node.runOutside(
            "/usr/sbin/gluster", ["--mode=script", "--timeout=5", "pool", "list"])
        let rows = list.output.nonEmptyLines.map {
            $0.split(whereSeparator: \.isWhitespace)
        }
        return Set(rows.filter { $0.last == "Connected" }.compactMap { PeerID(String($0[0])) })
    }

    static let heldFor: Duration = .seconds(8)
}

enum GlusterdState: String, Sendable, Codable { case running, held, ended }
