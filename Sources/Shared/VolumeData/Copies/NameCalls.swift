package import Feature
package import FoundationEssentials

/// The calls that compare the names on two bricks, one page at a time.
package enum NameCalls {
    /// The position of a walk through a brick's directories.
    package struct Cursor: Hashable, Sendable, Codable {
        /// The directory being read, relative to the brick.
        package var directory = Data()
        /// The next position in the brick's root, and in each component of `directory`.
        package var offsets = [0]

        package init() {}
    }

    /// Paths relative to the brick, each ending in a NUL. They need not be UTF-8.
    package typealias Paths = Data

    package struct Page: Sendable, Codable {
        package var paths: Paths
        /// Nil on the last page.
        package var next: Cursor?

        package init(paths: Paths, next: Cursor?) {
            self.paths = paths
            self.next = next
        }
    }

    package struct Query<Input: Sendable & Codable>: Sendable, Codable {
        /// Names one brick.
        package var brick: CopyCalls.Bricks
        package var input: Input

        package init(brick: CopyCalls.Bricks, input: Input) {
            self.brick = brick
            self.input = input
        }
    }

    package static let page = NodeQuery<Query<Cursor>, Page>("copies.names")
    /// Returns the paths that are not files of the volume on this brick.
    package static let absent = NodeQuery<Query<Paths>, Paths>("copies.absent-names")
}
