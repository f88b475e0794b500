public import ArgumentParser
import BitrotCommands
import BlockVolumesCommands
import BrickDetailsCommands
public import CLIClient
import DevicesCommands
import GeoReplicationCommands
import GlusterdImportCommands
import LocksCommands
import ProfileCommands
import QuotaCommands
import ReattachCommands
import RebalanceCommands
import RolloutCommands
import SelfHealCommands
import SnapshotsCommands
import StatedumpCommands

/// The commands that features add to glustercli.
public enum FeatureCommands {
    /// Below `glustercli`.
    public static var top: [any ParsableCommand.Type] {
        [
            BlockCommand.self, DeviceCommand.self, GeoReplicationCommand.self, ImportCommand.self,
            RolloutCommand.self, SnapshotsCommand.self, TrashCommand.self,
        ]
    }

    /// For `glustercli wait`.
    public static let conditions: [WaitCondition] = [.healed]

    /// Below `glustercli volume`.
    public static var volume: [any ParsableCommand.Type] {
        [
            VolumeAbandon.self, VolumeAttach.self,
            VolumeBarrier.self, VolumeBitrot.self, VolumeClearLocks.self, VolumeGrow.self,
            VolumeHeal.self,
            VolumeProfile.self, VolumeQuota.self,
            VolumeRebalance.self,
            VolumeRemoveBrick.self, VolumeStatedump.self, VolumeStatusCommand.self, VolumeTop.self,
        ]
    }
}
