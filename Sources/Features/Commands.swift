package import ArgumentParser

/// The commands that features add to glustercli.
package enum FeatureCommands {
    // Subcommands of `glustercli`, by their section in its help.
    package static var daily: [any ParsableCommand.Type] {
        [SnapshotsCommand.self, BackupCommand.self, QuotaCommand.self]
    }

    package static var sharing: [any ParsableCommand.Type] {
        [ExportCommand.self, GatewayCommand.self, SMBUserCommand.self, BlockCommand.self]
    }

    package static var cluster: [any ParsableCommand.Type] {
        [DeviceCommand.self, RolloutCommand.self, ImportCommand.self]
    }

    package static var recovery: [any ParsableCommand.Type] {
        [TrashCommand.self, RepairCommand.self, WhatIfCommand.self, GeoReplicationCommand.self]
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
