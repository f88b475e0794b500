public import LocalGRPC

/// The request of `cluster renumber` to gd2-store.
public struct RenumberCall: Sendable, Codable {
    /// Returns a description of the change.
    public static let method = LocalMethod<RenumberCall, String>("gd2.store.v1.Addresses/Renumber")
    /// Returns the address that this node's etcd member has lost, if any. The request is ignored.
    public static let formerAddress = LocalMethod<Bool, String?>("gd2.store.v1.Addresses/Former")

    /// By node name.
    public var addresses: [String: String]
    public var isDryRun: Bool
}
