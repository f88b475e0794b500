/// Why a client could not mount a volume from one volfile server.
struct StartFailure: Sendable {
    var cause: String
    var isUnknownVolume: Bool

    /// `failures` has one item for each server that was tried. A single server may be cut off from
    /// the store, so a volume is unknown only if a majority reports that and none disagrees.
    static func error(_ failures: [StartFailure], mounting source: MountSource) -> ClaimError {
        let isMajority = failures.count * 2 > min(source.servers.count, Limits.serverTries)
        let isUnknown = isMajority && failures.allSatisfy { $0.isUnknownVolume }
        let servers = source.servers.joined(separator: ", ")
        var cause = failures.last?.cause ?? "no volfile server is reachable (\(servers))"
        if isUnknown { cause = "the volfile servers have no such volume" }
        var error = ClaimError(
            .unavailable,
            "cannot mount volume \(source.volume): \(cause); "
                + "check that the volume exists and is started (glustercli volume list)")
        error.isUnknownToServers = isUnknown
        return error
    }
}
