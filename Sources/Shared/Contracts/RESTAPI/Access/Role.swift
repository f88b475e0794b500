/// What a user may do. Each role includes those before it.
public enum Role: String, Hashable, Sendable, Codable, CaseIterable {
    /// Reads.
    case viewer
    /// Runs existing volumes, but can't choose their bricks or delete them.
    case `operator`
    case admin

    public func includes(_ other: Role) -> Bool {
        self == other || self == .admin || other == .viewer
    }
}

/// Who may use a route.
public struct RouteAccess: Hashable, Sendable {
    public var role: Role
    /// Whether users who are limited to some volumes may use it. A `{volume}` in its path is
    /// checked for it; it must not show or change other volumes in any other way.
    public var isScoped: Bool

    public init(_ role: Role, isScoped: Bool = true) {
        self.role = role
        self.isScoped = isScoped
    }
}
