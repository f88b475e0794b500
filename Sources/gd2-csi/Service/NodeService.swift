import Claims
import GRPCCore
import Logging

/// Mounts volumes for pods. It never calls the REST API, so it works while gd2's store is down, and
/// nodes need no token.
struct NodeService: CSINode.SimpleServiceProtocol {
    let id: String
    let mounter: Mounter
    let servers: [String]
    let log: Logger

    func nodeGetCapabilities(request: CSIEmpty, context: ServerContext) -> CSINodeCapabilities {
        var capabilities = CSINodeCapabilities()
        for kind in CSINodeCapabilities.Kind.allCases where kind != .unknown {
            var item = CSINodeCapabilities.Item()
            item.call.kind = kind
            capabilities.items.append(item)
        }
        return capabilities
    }

    func nodeGetInfo(request: CSIEmpty, context: ServerContext) -> CSINodeInfo {
        var info = CSINodeInfo()
        info.nodeID = id
        return info
    }

    func nodePublishVolume(request: CSIPublishRequest, context: ServerContext) async throws
        -> CSIEmpty
    {
        try await serving(context, log) {
            let target = try required(request.targetPath, "the target path")
            let options = try Self.options(request)
            let handle = try ClaimHandle(volumeID: request.volumeID)
            let own = try MountSource.servers(
                ClaimParameters.list(request.volumeContext[serversKey] ?? ""))
            // An existing volume may be in another cluster, and ours may have the same name.
            let isElsewhere = if case .existing = handle { !own.isEmpty } else { false }
            let source = MountSource(
                handle, servers: isElsewhere ? own : servers + own, options: options)
            do {
                try await mounter.publish(source, at: target, flags: options.flags)
            } catch  where ClaimError(error).isUnknownToServers {
                throw ClaimError(.notFound, "\(error)")
            }
            return CSIEmpty()
        }
    }

    func nodeUnpublishVolume(request: CSIPathRequest, context: ServerContext) async throws
        -> CSIEmpty
    {
        try await serving(context, log) {
            _ = try required(request.volumeID, "the volume ID")
            try await mounter.unpublish(required(request.path, "the target path"))
            return CSIEmpty()
        }
    }

    func nodeGetVolumeStats(request: CSIPathRequest, context: ServerContext) async throws
        -> CSIVolumeStats
    {
        try await serving(context, log) {
            let path = try required(request.path, "the volume path")
            let handle = try ClaimHandle(volumeID: request.volumeID)
            var stats = CSIVolumeStats()
            do {
                let usage = try await mounter.usage(at: path, of: handle)
                stats.usage = [.init(usage.bytes, .bytes)]
                // A directory would report the inodes of its whole pool.
                if handle.path.isEmpty { stats.usage.append(.init(usage.inodes, .inodes)) }
                stats.condition.message = "the volume is mounted"
            } catch  where ClaimError(error).kind == .unavailable {
                stats.condition.abnormal = true
                stats.condition.message = "\(error)"
            }
            return stats
        }
    }

    /// The specification requires `INVALID_ARGUMENT` for a missing capability, but
    /// `FAILED_PRECONDITION` for an unsupported one.
    private static func options(_ request: CSIPublishRequest) throws -> MountOptions {
        guard request.capability.access.mode != .unknown else {
            throw ClaimError(.invalid, "the volume capability or its access mode is missing")
        }
        var options: MountOptions
        do { options = try MountOptions(request.capability) } catch {
            throw ClaimError(.refused, "\(error)")
        }
        if request.readonly { options.flags.insert("ro") }
        return options
    }
}
