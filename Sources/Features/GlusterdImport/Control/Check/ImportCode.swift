/// The finding codes of `import check`, which scripts match on. docs/operators/import.md explains
/// each code.
enum ImportCode: String {
    case nodeUnreachable = "NODE_SILENT"
    case nodeMissing = "NODE_MISSING"
    case idTwice = "ID_TWICE"
    case geoReplication = "GEO_REPLICATION"
    case notPossible = "NOT_POSSIBLE"
    case glusterdStopped = "GLUSTERD_STOPPED"
    case peerRejected = "PEER_REJECTED"
    case bricksShareProcesses = "BRICKS_SHARE_PROCESSES"
    case copiesDiffer = "COPIES_DIFFER"
    case copyOld = "COPY_OLD"
    case snapshotsInactive = "SNAPSHOTS_INACTIVE"
    case snapshotsLeft = "SNAPSHOTS_LEFT"
    case rdma = "RDMA"
    case filesMoving = "FILES_MOVING"
    case volumeUnreadable = "VOLUME_UNREADABLE"
    case nameTaken = "NAME_TAKEN"
    case optionsLeft = "OPTIONS_LEFT"
    case protectionLost = "PROTECTION_LOST"
}
