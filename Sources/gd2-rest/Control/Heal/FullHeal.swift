import Feature
import GD2Error
import GlusterModel
import Placement
import Volgen

/// Chooses the bricks that a full heal crawls.
enum FullHeal {
    private static let kind = "full-heal"

    static func roles(of volume: Volume) -> [RoleDemand] {
        guard volume.topology.layout.isHealed else { return [] }
        return volume.topology.subvolumes.enumerated().map { number, set in
            RoleDemand(
                kind, of: volume.id, subject: "set \(number + 1)", tenure: .occasional,
                bricks: set.filter { !$0.isArbiter })
        }
    }

    /// Returns the indices of the bricks that are not crawled. Two nodes crawl each set, because a
    /// crawl finds only the names on its own brick (GlusterFS afr-self-heald.c,
    /// `afr_shd_full_sweep`), and that brick may be the one that is missing files.
    static func spared(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [Int] {
        let choices = try await core.roles(kind, with: nil)[volume.id] ?? []
        return zip(volume.topology.subvolumes, choices).flatMap { set, choice in
            let crawling = choice.order.prefix(2).map(\.peer)
            return crawling.count < 2 ? [] : set.filter { !crawling.contains($0.peer) }.map(\.index)
        }
    }
}
