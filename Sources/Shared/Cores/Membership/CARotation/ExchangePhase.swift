/// The phase of a CA rotation, as recorded in the store. A phase begins when every node has
/// completed the previous one.
public enum RotationPhase: String, Hashable, Sendable, Codable, CaseIterable {
    /// Every node starts to trust the new CAs in addition to the old ones.
    case trusting
    /// Every node switches to certificates signed by the new CAs.
    case issuing
    /// Every node stops trusting the old CAs.
    case retiring
    /// The rotation has finished. A node that was down catches up as in ``retiring``.
    case done

    /// 1 to 3; nil when it is over.
    public var number: Int? {
        switch self {
        case .trusting: 1
        case .issuing: 2
        case .retiring: 3
        case .done: nil
        }
    }

    var next: RotationPhase {
        switch self {
        case .trusting: .issuing
        case .issuing: .retiring
        case .retiring, .done: .done
        }
    }
}

/// The CAs for TCP 24008 and for etcd's members, by the hexadecimal SHA-256 of their certificates.
public struct AuthorityNames: Hashable, Sendable {
    public var node: String
    public var member: String

    public init(node: String, member: String) {
        self.node = node
        self.member = member
    }
}
