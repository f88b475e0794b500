/// The record of a block volume, stored with its hosting volume.
package struct BlockImage: Hashable, Sendable, Codable {
    package static let feature = "block-volumes"

    package enum Format: String, Sendable, Codable { case xfs, ext4, raw }

    package var name: String
    package var bytes: UInt64
    package var format: Format

    package init(name: String, bytes: UInt64, format: Format) {
        self.name = name
        self.bytes = bytes
        self.format = format
    }
}
