public import RESTAPI

extension API {
    public static let backupTargetList = APIRoute<Void, Void, [BackupTargetInfo]>(
        "BackupTargetList", .get, "/v1/backup-targets", "List the backup targets.")
    // An idempotency key would store a digest of the secrets.
    public static let backupTargetAdd = APIRoute<Void, BackupTargetAddReq, BackupTargetInfo>(
        "BackupTargetAdd", .post, "/v1/backup-targets",
        "Add a backup target, and create its restic repository if it does not exist.",
        status: [201],
        traits: [.refusesKey])
    public static let backupTargetEdit = APIRoute<String, BackupTargetOptions, BackupTargetInfo>(
        "BackupTargetEdit", .post, "/v1/backup-targets/{name}",
        "Change a backup target's secrets or the nodes that use it. Omitted fields are unchanged.",
        traits: [.refusesKey])
    public static let backupTargetRemove = APIRoute<String, Void, Void>(
        "BackupTargetRemove", .delete, "/v1/backup-targets/{name}",
        "Remove a backup target and its secrets, but not its backups.", status: [204])
    public static let backupList = APIRoute<String, Void, [BackupInfo]>(
        "BackupList", .get, "/v1/backup-targets/{name}/backups",
        "List the backups in a target, oldest first, including those of other clusters.",
        query: [.text("volume", "List only the backups of volumes with this name.")])
    public static let backupRestore = APIRoute<String, BackupRestoreReq, BackupJobInfo>(
        "BackupRestore", .post, "/v1/backup-targets/{name}/restore",
        "Start restoring a volume, a directory, a file or a backup of the configuration store.",
        status: [202])
    public static let backupPrune = APIRoute<String, Void, BackupJobInfo>(
        "BackupPrune", .post, "/v1/backup-targets/{name}/prune",
        "Start deleting expired backups and freeing their space.",
        query: [
            .text(
                "confirm-drop",
                "Name of a volume whose sharp drop in files or bytes is intended. Its older "
                    + "backups can expire again.")
        ],
        status: [202])

    public static let backupStatusList = APIRoute<Void, Void, [BackupStatus]>(
        "BackupStatusList", .get, "/v1/backups",
        "List the backup schedule, last backup and last drill (test restore) by volume and target.")
    public static let backupScheduleSet = APIRoute<Void, BackupScheduleReq, BackupStatus>(
        "BackupScheduleSet", .post, "/v1/backup-schedules", "Create or replace a backup schedule.")
    public static let backupScheduleDelete = APIRoute<String, Void, Void>(
        "BackupScheduleDelete", .delete, "/v1/backup-schedules/{name}",
        "Stop backing up a volume or the configuration store to a target. The backups are kept.",
        query: [
            .text("volume", "Name of the volume."),
            .text(
                "store", "If `true`, stop backing up the configuration store instead of a volume."),
        ], status: [204])

    public static let volumeBackupStatus = APIRoute<String, Void, [BackupStatus]>(
        "VolumeBackupStatus", .get, "/v1/volumes/{volume}/backup-status",
        "Get a volume's backup schedule, last backup and last drill (test restore) for each target."
    )
    public static let volumeBackupList = APIRoute<String, Void, [BackupInfo]>(
        "VolumeBackupList", .get, "/v1/volumes/{volume}/backups",
        "List a volume's backups, oldest first. Querying backup targets can take several seconds.",
        query: [.text("target", "Read only this target.")])
    public static let volumeBackupCreate = APIRoute<String, BackupStartReq, BackupJobInfo>(
        "VolumeBackupCreate", .post, "/v1/volumes/{volume}/backups", "Start a backup of a volume.",
        defaultBody: BackupStartReq(), status: [202], access: RouteAccess(.operator))
    public static let volumeBackupDrill = APIRoute<String, BackupStartReq, BackupJobInfo>(
        "VolumeBackupDrill", .post, "/v1/volumes/{volume}/backup-drills",
        "Start a drill (test restore) that verifies sample files from the last good backup.",
        defaultBody: BackupStartReq(), status: [202], access: RouteAccess(.operator))
    public static let storeBackupCreate = APIRoute<Void, BackupStartReq, BackupJobInfo>(
        "StoreBackupCreate", .post, "/v1/cluster/backups",
        "Start a backup of the configuration store, which contains the cluster's secrets.",
        defaultBody: BackupStartReq(), status: [202])
    public static let storeBackupDrill = APIRoute<Void, BackupStartReq, BackupJobInfo>(
        "StoreBackupDrill", .post, "/v1/cluster/backup-drills",
        "Start a drill (test restore) of the last good backup of the configuration store.",
        defaultBody: BackupStartReq(),
        status: [202])
}
