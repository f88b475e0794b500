import GlusterModel
import HashTreeCollections

/// A quick test that a directory overlaps no brick. It counts hashes, so it can give false
/// positives but never misses a brick.
struct BrickIndex: Sendable {
    /// Counts the hash of each brick's directory and the inverted hashes of its ancestors.
    private var counts = TreeDictionary<Int, Int>()

    mutating func count(_ volume: Volume, _ change: Int) {
        for brick in volume.topology.allBricks {
            let hashes = Self.hashes(of: brick.path.description, on: brick.peer)
            for hash in hashes.above.map(~) + [hashes.own] {
                let count = (counts[hash] ?? 0) + change
                counts[hash] = count == 0 ? nil : count
            }
        }
    }

    /// Whether `path` may be a brick, be inside one or contain one.
    func mayOverlap(_ path: String, on peer: PeerID) -> Bool {
        let hashes = Self.hashes(of: path, on: peer)
        return (hashes.above + [hashes.own, ~hashes.own]).contains { counts[$0] != nil }
    }

    private static func hashes(of path: String, on peer: PeerID) -> (above: [Int], own: Int) {
        var (hasher, above) = (Hasher(), [Int]())
        hasher.combine(peer)
        for byte in path.utf8 {
            if byte == UInt8(ascii: "/") { above.append(hasher.finalize()) }
            hasher.combine(byte)
        }
        return (above, hasher.finalize())
    }
}
