/// A user's role. A `viewer` can read, an `operator` can also manage existing volumes but not
/// choose their bricks or delete them, and an `admin` can do everything. A `provisioner` can
/// create, grow, snapshot and delete volumes by size, within its volume patterns.
public enum Role: String, Hashable, Sendable, Codable, CaseIterable {
    case viewer
    case `operator`
    case admin
    case provisioner

    /// A provisioner includes no other role. gd2-rest has a list of the routes that it may call.
    public func includes(_ other: Role) -> Bool {
        self == other || self == .admin || (other == .viewer && self != .provisioner)
    }
}

/// The users who may call a route.
public struct RouteAccess: Hashable, Sendable {
    public var role: Role
    /// True if users who are limited to some volumes may call the route. The router checks a
    /// `{volume}` in the path. The handler must not show or change other volumes in any other way.
    public var isScoped: Bool

    public init(_ role: Role, isScoped: Bool = true) {
        self.role = role
        self.isScoped = isScoped
    }
}
