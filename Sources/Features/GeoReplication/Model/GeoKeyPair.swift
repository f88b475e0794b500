/// The two parts of an SSH key. Each volume has one, which its nodes share: a node that gets its
/// first brick needs no other site's consent.
package struct GeoKeyPair: Hashable, Sendable, Codable {
    package static let record = "key"
    package var secret: String
    package var open: String

    package init(secret: String, open: String) { (self.secret, self.open) = (secret, open) }
}
