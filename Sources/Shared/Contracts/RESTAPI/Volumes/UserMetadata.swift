package import GD2Error

/// User-defined metadata of a volume or a node. Its size is limited because every node mirrors the
/// record that contains it.
package enum UserMetadata {
    private static let bytesMax = 4_096

    package static func check(_ metadata: [String: String]) throws(GD2Error) {
        try checkKeys(Array(metadata.keys))
        try checkSize(metadata)
    }

    package static func checkKeys(_ keys: [String]) throws(GD2Error) {
        for key in keys where key.isEmpty || key.hasPrefix("_") {
            throw GD2Error(
                .invalid, "invalid metadata key \"\(key)\": a key must not be empty or start with _"
            )
        }
    }

    /// GD2's rule: keys that begin with `_` do not count.
    package static func checkSize(_ metadata: [String: String]) throws(GD2Error) {
        let size = metadata.filter { !$0.key.hasPrefix("_") }
            .map { $0.key.utf8.count + $0.value.utf8.count }.reduce(0, +)
        guard size <= bytesMax else {
            throw GD2Error(
                .invalid,
                "metadata is too large: its keys and values total \(size) bytes, "
                    + "but the limit is \(bytesMax)")
        }
    }
}
