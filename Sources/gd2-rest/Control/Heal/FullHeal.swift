import Feature
import GD2Error
import GlusterModel
import Placement
import Volgen

/// Chooses the bricks from which a full heal goes through all files.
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

    /// The indices of the bricks whose nodes leave it to others. Two nodes crawl each set: a crawl
    /// finds only the names on its own brick (GlusterFS afr-self-heald.c, `afr_shd_full_sweep`),
    /// and that may be the one that lacks them.
    static func spared(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [Int] {
        let choices = try await core.roles(kind, with: nil)[volume.id] ?? []
        return zip(volume.topology.subvolumes, choices).flatMap { set, choice in
            let crawling = choice.order.prefix(2).map(\.peer)
            return crawling.count < 2 ? [] : set.filter { !crawling.contains($0.peer) }.map(\.index)
        }
    }
}
