enum VolfileServerError: Error, CustomStringConvertible {
    case noSecret
    case unknownNetworks

    var description: String {
        switch self {
        case .noSecret:
            "this node has not loaded the volume credentials from the store (etcd); "
                + "check that gd2-store is running"
        case .unknownNetworks:
            "cannot load the cluster's network list from the store (etcd); run glustercli doctor"
        }
    }
}
