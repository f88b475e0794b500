import GD2Error
package import RESTAPI

/// A role and the volumes that it applies to.
package struct Grant: Hashable, Sendable, Codable {
    package var role: Role
    /// Volume names, or name prefixes followed by `*`. Nil means the whole cluster.
    var volumes: [String]?

    package static let everything = Grant(role: .admin)
    package static let viewer = Grant(role: .viewer)
    static let nothing = Grant(role: .viewer, volumes: [])

    var scope: String { volumes.map { "volumes " + $0.joined(separator: ", ") } ?? "the cluster" }

    func covers(_ volume: String) -> Bool {
        volumes?.contains { $0.hasSuffix("*") ? volume.hasPrefix($0.dropLast()) : volume == $0 }
            ?? true
    }

    /// Whether this grant allows everything that `other` allows.
    func includes(_ other: Grant) -> Bool {
        guard role.includes(other.role) else { return false }
        guard let patterns = other.volumes else { return volumes == nil }
        return patterns.allSatisfy { (pattern: String) in covers(pattern) }
    }

    /// `object` has the form used in jobs, such as `volume/gv0`.
    func covers(object: String) -> Bool {
        volumes == nil
            || object.hasPrefix("volume/") && covers(String(object.dropFirst("volume/".count)))
    }

    func covers(_ event: EventInfo) -> Bool {
        event.data?["volume.name"].map { covers($0) }
            ?? covers(object: event.data?["job.object"] ?? "")
    }

    func require(volume: String) throws(GD2Error) {
        guard covers(volume) else {
            throw GD2Error(
                .notAllowed, "cannot access volume \(volume): your role is limited to \(scope)")
        }
    }

    /// `volume` is the name of the volume in the route's path.
    func require(_ route: RouteDescription, volume: String?) throws(GD2Error) {
        let access = route.access
        if role == .provisioner {
            try Provisioning.require(route)
        } else if !role.includes(access.role) {
            throw GD2Error(
                .notAllowed,
                "the operation \(route.name) requires the \(access.role.rawValue) role, but your "
                    + "role is \(role.rawValue)"
            )
        }
        guard volumes == nil || access.isScoped else {
            throw GD2Error(
                .notAllowed,
                "the operation \(route.name) requires a cluster-wide role, but your role is "
                    + "limited to \(scope)")
        }
        if let volume { try require(volume: volume) }
    }
}
