import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// `ETag` and `If-Match` (RFC 9110, sections 8.8.3 and 13.1.1). A tag is derived from the revisions
/// of a resource's keys, so it is the same on all nodes and a change can check it atomically with
/// its write.
struct EntityTags: Sendable {
    enum Resource {
        case volume, clusterOptions, networks

        init?(_ route: RouteDescription) {
            if route.path.contains("{volume}") {
                self = .volume
            } else if route.path == "/v1/cluster/options" {
                self = .clusterOptions
            } else if route.path.hasPrefix("/v1/networks") {
                self = .networks
            } else {
                return nil
            }
        }
    }

    let cluster: ClusterAccess

    static let outdated = GD2Error(
        .preconditionFailed,
        "If-Match does not match the current ETag, so nothing was changed; fetch the resource "
            + "again and retry"
    )

    /// The routes that return only stored data, and no state reported by nodes.
    private static let reads: Set = [
        "VolumeInfo", "VolumeOptionsGet", "GetClusterOptions", "NetworkList", "NetworkShow",
    ]

    /// Returns the tag for the response to a read.
    func current(_ route: RouteDescription, _ call: APICall) -> String? {
        guard Self.reads.contains(route.name) else { return nil }
        let view = cluster.mirror.view
        guard let identity = view.identity, let keys = try? keys(route, call, identity.keys)
        else { return nil }
        return Self.tag(identity.epoch, keys.map { view.values[$0]?.modRevision ?? 0 })
    }

    /// Throws unless the request's `If-Match` matches. Returns the revisions that the keys must
    /// still have when the change is written.
    func require(_ route: RouteDescription, _ call: APICall) async throws
        -> [String: Int64]
    {
        guard let header = call.ifMatch, header != "*" else { return [:] }
        let identity = try await cluster.local.require()
        let keys = try keys(route, call, identity.keys)
        var revisions: [Int64] = []
        // The tag may be from a node whose view is ahead of ours.
        for key in keys { revisions.append(try await cluster.store.get(key)?.modRevision ?? 0) }
        // A shell removes the quotes.
        let named = header.split { ", \t\"".contains($0) }.map { "\"\($0)\"" }
        guard named.contains(Self.tag(identity.epoch, revisions)) else { throw Self.outdated }
        return Dictionary(uniqueKeysWithValues: zip(keys, revisions))
    }

    private func keys(_ route: RouteDescription, _ call: APICall, _ keys: StoreKeys) throws
        -> [String]
    {
        switch Resource(route) {
        case .volume:
            let id = try cluster.volume(call.volume, in: cluster.current()).id
            return [keys.volumeHead(id), keys.volumeOptions(id)]
        case .clusterOptions: return [keys.clusterOptions]
        case .networks: return [keys.networks]
        case nil:
            throw GD2Error(
                .preconditionFailed,
                "\(route.path) does not support ETags; omit the If-Match header")
        }
    }

    static func tag(_ epoch: Epoch, _ revisions: [Int64]) -> String {
        "\"\(epoch)-\(revisions.max() ?? 0)\""
    }
}
