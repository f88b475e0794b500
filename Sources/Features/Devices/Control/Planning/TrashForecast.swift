import Feature
import FeatureModel
import GlusterModel
import RESTAPI

/// What new and enlarged bricks would do to the trash on their devices.
struct TrashForecast: Sendable {
    /// The bricks that would be deleted immediately. The texts name no volumes, because the caller
    /// may have access only to the new brick's.
    private(set) var losses: [PendingChange] = []
    /// The names of the devices whose remaining trash would be deleted as the bricks fill.
    private(set) var crowded: [String] = []

    /// A brick whose ID is in `old` grows in place.
    init(_ bricks: [Brick], from old: [Brick], _ inventory: DeviceInventory, _ core: any VolumeCore)
    {
        for entry in inventory.sorted where !entry.trash.isEmpty {
            var addedBytes: UInt64 = 0
            var evicted = 0
            for brick in bricks where brick.deviceKey == entry.device.key {
                guard let space = brick.space else { continue }
                let before: BrickSpace? = old.first(where: { $0.id == brick.id })?.space
                addedBytes += space.grossBytes - min(space.grossBytes, before?.grossBytes ?? 0)
                if before == nil { evicted = max(evicted, entry.evictions(for: space).count) }
            }
            for brick in entry.trash.prefix(evicted) {
                let name = core.name(of: brick)
                let text =
                    "brick \(name) would be deleted from the trash to free space, including all "
                    + "its files (see glustercli trash list)"
                losses.append(PendingChange.loss(of: "brick/\(name)", text))
            }
            if addedBytes > 0, evicted < entry.trash.count, entry.isCrowded(by: addedBytes) {
                crowded.append(entry.name)
            }
        }
    }

    /// The losses for moved or rebuilt bricks, which fill as part of the change.
    var lossesWhenFilled: [PendingChange] {
        let later: [PendingChange] = crowded.map { name in
            let text = "bricks in the trash on \(name) may be deleted as the moved bricks fill"
            return PendingChange.loss(of: "trash/\(name)", text)
        }
        return losses + later
    }
}
