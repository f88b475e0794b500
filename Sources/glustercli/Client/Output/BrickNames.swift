package import RESTAPI

/// Translates a brick's `HOST:PATH` in a response to the name that the user typed.
package struct BrickNames {
    private var shown: [String: String] = [:]

    /// With no volumes, every name stays as it is.
    package init(_ volumes: [VolumeInfo] = []) {
        for brick in volumes.flatMap(\.subvols).flatMap(\.bricks) where brick.nodeName != nil {
            shown["\(brick.host):\(brick.path)"] = "\(brick.shownHost):\(brick.path)"
        }
    }

    /// Returns `items` with the brick name at `name` translated.
    package func apply<Item>(to items: [Item], at name: WritableKeyPath<Item, String>) -> [Item] {
        items.map { item in
            var item = item
            item[keyPath: name] = shown[item[keyPath: name]] ?? item[keyPath: name]
            return item
        }
    }
}

extension CommonOptions {
    /// Only tables show the typed names, so other formats cost no request.
    package func brickNames(of volume: String) async throws -> BrickNames {
        output == .table ? BrickNames([try await client.volume(volume)]) : BrickNames()
    }
}
