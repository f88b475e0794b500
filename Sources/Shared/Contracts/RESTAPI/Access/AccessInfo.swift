/// One way to reach the files of a volume.
public struct AccessInfo: Hashable, Sendable, Codable {
    /// The kind of access, such as `mount`, `nfs`, `smb`, `snapshot` or `user`.
    public var kind: String
    /// Name of the volume, export, snapshot, session, backup target or user.
    public var name: String
    /// Who has this access, for display.
    public var admits: String
    /// True if a client needs no listed address, certificate or password.
    public var isOpen: Bool

    public init(_ kind: String, _ name: String, admits: String, isOpen: Bool = false) {
        self.kind = kind
        self.name = name
        self.admits = admits
        self.isOpen = isOpen
    }

    enum CodingKeys: String, CodingKey {
        case kind, name, admits
        case isOpen = "open"
    }
}
