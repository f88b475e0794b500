import FeatureAPI
import GD2Error
import RESTAPI

/// Everything that the provisioner role may do. A provisioner's token is stored outside the storage
/// cluster, so it must not reach a path, a host or an option that gives access to a node.
enum Provisioning {
    private static let routes = Set(
        [
            API.ping.description, API.getVersion.description, API.permissions.description,
            API.volumeList.description, API.volumeInfo.description, API.volumeStatus.description,
            API.volumeHealth.description, API.volumeCapacity.description,
            API.volumeCreate.description, API.volumeStart.description, API.volumeStop.description,
            API.volumeDelete.description, API.volumeExpand.description, API.editVolume.description,
            API.volumeOptions.description, API.snapshotListAll.description,
            API.snapshotInfo.description, API.snapshotCreate.description,
            API.snapshotDelete.description, API.snapshotClone.description,
            API.quotaStatus.description, API.quotaList.description, API.quotaEnable.description,
            API.quotaLimit.description, API.quotaRemove.description,
            API.volumeExportedPaths.description, API.rebalanceStatus.description,
        ].map(\.name))

    /// These options name no file, program or host, and do not size a brick's memory or threads.
    static let options: Set = [
        "cluster.lookup-optimize", "features.hard-timeout",
        "features.shard", "features.shard-block-size", "features.soft-timeout",
        "network.ping-timeout", "network.remote-dio", "performance.client-io-threads",
        "performance.io-cache", "performance.md-cache-timeout",
        "performance.nl-cache", "performance.open-behind", "performance.parallel-readdir",
        "performance.quick-read", "performance.read-ahead", "performance.readdir-ahead",
        "performance.stat-prefetch", "performance.strict-o-direct", "performance.write-behind",
    ]

    /// Other keys have a meaning in gd2. For example, one makes a volume host block volumes.
    private static let metadataPrefix = "claim."

    static func require(_ route: RouteDescription) throws(GD2Error) {
        guard routes.contains(route.name) else {
            throw GD2Error(
                .notAllowed, "the provisioner role does not allow \(route.name) requests")
        }
    }

    /// Throws if the caller is a provisioner and the request body exceeds that role's permissions.
    static func check(_ call: APICall, of route: RouteDescription) throws {
        guard call.caller.grant.role == .provisioner else { return }
        switch try call.decodedBody(for: route) {
        case let body as VolCreateReq:
            try requireSize(body.size, hasBricks: body.subvols?.isEmpty == false)
            try refuse("a thin arbiter", if: body.thinArbiter != nil)
            try refuse("force or flags", if: body.force == true || body.flags?.isEmpty == false)
            try check(options: body.options)
            try check(metadata: body.metadata)
        case let body as VolExpandReq:
            try requireSize(body.size, hasBricks: body.bricks?.isEmpty == false)
            try refuse("fencing", if: body.fence?.isEmpty == false)
            try refuse("force or flags", if: body.force == true || body.flags?.isEmpty == false)
        case let body as VolOptionReq: try check(options: body.options)
        case let body as VolEditReq: try check(metadata: body.metadata)
        case let body as SnapCloneReq: try check(metadata: body.metadata)
        default: break
        }
    }

    private static func requireSize(_ size: UInt64?, hasBricks: Bool) throws(GD2Error) {
        try refuse(
            "choosing bricks manually; specify a size instead", if: hasBricks || size ?? 0 == 0)
    }

    private static func check(options requested: [String: String]?) throws(GD2Error) {
        guard let key = requested?.keys.filter({ !options.contains($0) }).min() else { return }
        let allowed = options.sorted().joined(separator: ", ")
        try refuse("option \(key.prefix(100)); the allowed options are \(allowed)", if: true)
    }

    private static func check(metadata: [String: String]?) throws(GD2Error) {
        try refuse(
            "metadata keys that do not start with \"\(metadataPrefix)\"",
            if: metadata?.keys.contains { !$0.hasPrefix(metadataPrefix) } == true)
    }

    private static func refuse(_ what: String, if isRequested: Bool) throws(GD2Error) {
        guard isRequested else { return }
        throw GD2Error(.notAllowed, "the provisioner role does not allow \(what)")
    }
}
