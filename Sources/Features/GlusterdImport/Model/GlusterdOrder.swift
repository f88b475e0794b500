/// What a node is told while gd2 takes glusterd's place.
package enum GlusterdOrder: String, Sendable, Codable {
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

    package static let heldFor: Duration = .seconds(8)
}

package enum GlusterdState: String, Sendable, Codable { case running, held, ended }
