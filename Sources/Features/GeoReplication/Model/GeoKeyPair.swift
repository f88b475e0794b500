/// An SSH key pair. All nodes of a volume share one, so adding a node requires no change on the
/// secondary.
package struct GeoKeyPair: Hashable, Sendable, Codable {
    package static let record = "key"
    package var secret: String
    package var open: String

    package init(secret: String, open: String) { (self.secret, self.open) = (secret, open) }
}
