import GD2Error
package import RESTAPI

/// A role, and the volumes that it is for.
package struct Grant: Hashable, Sendable, Codable {
    package var role: Role
    /// Names, or beginnings of names followed by `*`. Nil: the whole cluster.
    var volumes: [String]?

    package static let everything = Grant(role: .admin)
    package static let viewer = Grant(role: .viewer)
    static let nothing = Grant(role: .viewer, volumes: [])

    var scope: String { volumes.map { "volumes " + $0.joined(separator: ", ") } ?? "the cluster" }

    func covers(_ volume: String) -> Bool {
        volumes?.contains { $0.hasSuffix("*") ? volume.hasPrefix($0.dropLast()) : volume == $0 }
            ?? true
    }

    /// `object`: as in jobs, `volume/gv0`.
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
            throw GD2Error(.notAllowed, "no access to volume \(volume): your role is for \(scope)")
        }
    }

    /// `volume`: the name of the one in the route's path.
    func require(_ route: RouteDescription, volume: String?) throws(GD2Error) {
        let access = route.access
        guard role.includes(access.role) else {
            throw GD2Error(
                .notAllowed,
                "\(route.name) needs the role \(access.role.rawValue), but yours is "
                    + "\(role.rawValue)"
            )
        }
        guard volumes == nil || access.isScoped else {
            throw GD2Error(
                .notAllowed,
                "\(route.name) needs a role for the whole cluster, but yours is for \(scope)")
        }
        if let volume { try require(volume: volume) }
    }
}
