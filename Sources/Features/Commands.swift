package import ArgumentParser

/// The commands that features add to glustercli.
package enum FeatureCommands {
    /// Subcommands of `glustercli`.
    package static var top: [any ParsableCommand.Type] {
        [
            BlockCommand.self, DeviceCommand.self, GeoReplicationCommand.self, ImportCommand.self,
            RepairCommand.self, RolloutCommand.self, SnapshotsCommand.self, TrashCommand.self,
            WhatIfCommand.self, GatewayCommand.self, ExportCommand.self, SMBUserCommand.self,
            BackupCommand.self,
        ]
    }

    /// Subcommands of `glustercli volume`.
    package static var volume: [any ParsableCommand.Type] {
        [
            VolumeAbandon.self, VolumeAdvise.self, VolumeAttach.self, VolumeBarrier.self,
            VolumeBitrot.self,
            VolumeClearLocks.self, VolumeGrow.self, VolumeProfile.self, VolumeQuota.self,
            VolumeRecover.self, VolumeStatedump.self, VolumeStatusCommand.self, VolumeTop.self,
        ]
    }
}
