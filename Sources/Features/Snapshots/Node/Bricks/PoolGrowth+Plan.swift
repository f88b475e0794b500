import Disks
import FeatureModel

extension PoolGrowth {
    /// The usage to aim for, if the volume group has enough free space.
    private static let targetPercent = 60.0
    /// LVM's limit is slightly below 16 GiB (lvmthin(7)).
    private static let metadataMiBMax: UInt64 = 15 << 10

    /// Returns nil if the pool is below the threshold, or cannot grow enough to get below it.
    init?(of pool: LogicalVolume) {
        guard let data = pool.dataPercent, let metadata = pool.metadataPercent,
            max(data, metadata) >= Self.highPercent,
            var freeMiB = pool.groupFreeBytes.map({ $0 >> 20 })
        else { return nil }
        self.init(dataMiB: 0, metadataMiB: 0)
        if metadata >= Self.highPercent {
            // The metadata doubles, and LVM grows its spare copy by the same amount.
            guard let sizeMiB = pool.metadataBytes.map({ $0 >> 20 }), sizeMiB > 0,
                2 * sizeMiB <= min(freeMiB, Self.metadataMiBMax)
            else { return nil }
            metadataMiB = sizeMiB
            freeMiB -= 2 * sizeMiB
        }
        guard data >= Self.highPercent else { return }
        let sizeMiB = Double(pool.bytes >> 20)
        dataMiB = min(freeMiB, UInt64(sizeMiB * (data / Self.targetPercent - 1)))
        guard data * sizeMiB / (sizeMiB + Double(dataMiB)) < Self.highPercent else { return nil }
    }
}
