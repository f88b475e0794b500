import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

extension RouteDescription {
    /// The resources that glusterd does not store.
    private static let ownSubjects: Set<Substring> = [
        "peers", "cluster", "users", "events", "jobs", "tracemgmt",
    ]

    /// Refuses a change that glusterd's nodes would miss. gd2-pmap refuses changes from those
    /// nodes.
    func checkNotFrozen(_ state: ClusterState) throws(GD2Error) {
        let left = state.peers.values.filter(\.isUnderGlusterd).map(\.name)
        guard let first = left.min(), !traits.contains(.besideGlusterd) else { return }
        let parts = path.split(separator: "/").dropFirst()
        let isOwn = parts.first.map(Self.ownSubjects.contains) == true
        guard !isOwn || parts.contains("options") || parts.contains("maintenance") else { return }
        let others = left.count > 1 ? " and \(left.count - 1) more" : ""
        throw GD2Error(
            .conflict,
            "cannot change the configuration while glusterd still manages \(first)\(others); "
                + "finish migrating all nodes to gd2 first (see glustercli import status)"
        )
    }
}
