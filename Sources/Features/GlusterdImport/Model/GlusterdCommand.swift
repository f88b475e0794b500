/// A command that a node runs while gd2 replaces glusterd.
package enum GlusterdCommand: String, Sendable, Codable {
    /// Leave glusterd in charge for now, even though gd2 imports its volumes.
    case stay
    /// Keep the bricks running after glusterd exits.
    case keepBricks
    /// Suspend glusterd until it is terminated or ``heldFor`` has elapsed.
    case hold
    /// Only report the state. Older nodes expect this raw value.
    case query = "look"
    case end
    /// Replace glusterd with gd2-pmap.
    case replace
    /// Replace gd2-pmap with glusterd again.
    case restore
    /// Archive glusterd's files.
    case archive

    package static let heldFor: Duration = .seconds(8)
}

package enum GlusterdState: String, Sendable, Codable { case running, held, ended }
