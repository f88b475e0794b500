/// An SSH key pair. All nodes of a volume share one, so adding a node requires no change on the
/// secondary.
package struct GeoKeyPair: Hashable, Sendable, Codable {
    package static let record = "key"
    /// The records of a replacement: a key that is not used yet, and one that is no longer used.
    package static let next = "next-key"
    package static let retired = "retired-key"
    /// The settings whose names are the IDs of the volumes that have generated a key.
    package static let index = "geo-keys"
    package var secret: String
    package var open: String

    package init(secret: String, open: String) { (self.secret, self.open) = (secret, open) }
}
