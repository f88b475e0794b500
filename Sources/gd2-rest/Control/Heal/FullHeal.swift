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

    /// Returns the indices of the bricks that are not crawled. Several nodes crawl each set,
    /// because a crawl finds only the names on its own brick (GlusterFS afr-self-heald.c,
    /// `afr_shd_full_sweep`), and that brick may be one of those that are missing files.
    static func spared(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [Int] {
        let choices = try await core.roles(kind, with: nil)[volume.id] ?? []
        var count = 2
        if case .disperse(_, let redundancy) = volume.topology.layout { count = redundancy + 1 }
        return zip(volume.topology.subvolumes, choices).flatMap { set, choice in
            let crawling = choice.order.prefix(count).map(\.peer)
            guard crawling.count == count else { return [Int]() }
            return set.filter { !crawling.contains($0.peer) }.map(\.index)
        }
    }
}
