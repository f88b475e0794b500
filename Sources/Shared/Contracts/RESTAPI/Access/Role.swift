/// A user's role. A `viewer` can read, an `operator` can also manage existing volumes but not
/// choose their bricks or delete them, and an `admin` can do everything.
public enum Role: String, Hashable, Sendable, Codable, CaseIterable {
    case viewer
    case `operator`
    case admin

    public func includes(_ other: Role) -> Bool {
        self == other || self == .admin || other == .viewer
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
