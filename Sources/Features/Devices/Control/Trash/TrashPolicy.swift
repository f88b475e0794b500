import Feature
import FeatureAPI
import GD2Error

/// How long bricks stay in the trash. A restored store may have lost a longer retention, so only a
/// setting from the current epoch shortens the retention that a node has recorded for a brick.
struct TrashPolicy: Sendable {
    var keepSeconds: Int
    var isCurrent = true

    func seconds(for entry: FormerVolume.TrashedBrick) -> Int {
        isCurrent ? keepSeconds : max(keepSeconds, entry.keepSeconds ?? 0)
    }
}

extension TrashPolicy {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        var config = try await TrashConfig.table.current(core)[TrashConfig.key]
        let isCurrent = config != nil
        if !isCurrent { config = try await TrashConfig.table.all(core)[TrashConfig.key] }
        self.init(keepSeconds: config?.keepSeconds ?? 24 * 3_600, isCurrent: isCurrent)
    }
}

extension TrashConfig {
    static let table = DeviceTable<TrashConfig>(name: "device-trash")
    static let key = "config"
}
