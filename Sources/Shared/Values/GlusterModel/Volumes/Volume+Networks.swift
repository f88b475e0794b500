extension Volume {
    public static let networksKey = "auth.networks"

    /// The names of the networks whose clients can mount the volume, or nil if all clients can.
    public var allowedNetworks: [String]? {
        options[Self.networksKey].map { text in
            text.lowercased().split { $0 == "," || $0 == " " }.map(String.init)
        }
    }

    public var usesIPv6: Bool { options["transport.address-family"] == "inet6" }

    /// Whether the volume's bricks require TLS in every network.
    public var encryptsAll: Bool {
        ["on", "yes", "true", "enable", "1"].contains(options["server.ssl"])
    }
}
