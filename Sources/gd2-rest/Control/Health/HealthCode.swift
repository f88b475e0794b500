/// The problems that doctor can report. Scripts rely on these names. Document each new code in
/// docs/operators/doctor.md and add it to HealthTests.
enum HealthCode: String, CaseIterable, Sendable {
    /// Listed first, because a wrong clock causes many of the other problems.
    case clockWrong = "CLOCK_WRONG"

    // The store
    case storeUnresponsive = "STORE_SILENT"
    case addressChanged = "ADDRESS_CHANGED"
    case noQuorum = "NO_QUORUM"
    case storeReadOnly = "STORE_READ_ONLY"
    case voterUnreachable = "VOTER_SILENT"
    case storeOverloaded = "STORE_OVERLOADED"
    case changesRefused = "CHANGES_REFUSED"
    case endpointUnhealthy = "ENDPOINT_UNHEALTHY"
    case storeNearlyFull = "STORE_NEARLY_FULL"
    case snapshotOld = "SNAPSHOT_OLD"
    case snapshotDamaged = "SNAPSHOT_DAMAGED"
    case recordUnreadable = "RECORD_UNREADABLE"
    case recordInvalid = "RECORD_INVALID"
    case twoNodesWithoutWitness = "TWO_NODES_WITHOUT_WITNESS"

    // Nodes
    case peerUnreachable = "PEER_SILENT"
    case peerInMaintenance = "PEER_IN_MAINTENANCE"
    case programUnresponsive = "PROGRAM_SILENT"
    case diskNearlyFull = "DISK_NEARLY_FULL"
    case nodeUnreported = "NODE_UNREPORTED"
    case clockSkew = "CLOCK_SKEW"
    case clockUnkept = "CLOCK_UNKEPT"
    case openJoin = "OPEN_JOIN"
    case certificateExpires = "CERTIFICATE_EXPIRES"
    case authorityEnds = "AUTHORITY_ENDS"
    case removedPeerHasKeys = "REMOVED_PEER_HAS_KEYS"
    case versionsMixed = "VERSIONS_MIXED"
    case buildRefused = "BUILD_REFUSED"
    case leftToClean = "LEFT_TO_CLEAN"
    case peerFenced = "PEER_FENCED"
    case networkMissing = "NETWORK_MISSING"
    case portBlocked = "PORT_BLOCKED"
    case configIgnored = "CONFIG_IGNORED"

    // Volumes and jobs
    case brickOffline = "BRICK_OFFLINE"
    case brickUnknown = "BRICK_UNKNOWN"
    case volumeUnwritable = "VOLUME_UNWRITABLE"
    case volumeUnreachable = "VOLUME_UNREACHABLE"
    case splitBrainLayout = "SPLIT_BRAIN_LAYOUT"
    case jobStuck = "JOB_STUCK"
}
