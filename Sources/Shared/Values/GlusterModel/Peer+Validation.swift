extension Peer {
    /// The accepted names, for error messages.
    public static let expectedName = "expected 1 to 253 bytes without control characters"

    public static func isValid(name: String) -> Bool {
        (1...253).contains(name.utf8.count) && name.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7f }
    }

    /// Decodes a record without its invalid values. Rejecting the whole record would make the peer
    /// look removed, although its other addresses usually work.
    public init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        self.init(
            id: try fields.decode(PeerID.self, forKey: .id),
            name: try fields.decode(String.self, forKey: .name),
            addresses: try fields.decode([String].self, forKey: .addresses),
            clientAddresses: try fields.decode([String].self, forKey: .clientAddresses))
        schema = try fields.decode(Int.self, forKey: .schema)
        nodePort = try fields.decodeIfPresent(Int.self, forKey: .nodePort)
        metadata = try fields.decode([String: String].self, forKey: .metadata)
        removeInvalidValues()
    }

    /// Removes the values that other nodes cannot use, and lists them in ``invalidValues``. An
    /// invalid name is replaced with the ID.
    public mutating func removeInvalidValues() {
        func quoted(_ text: String) -> String { String(text.prefix(80)).debugDescription }
        var found: [String] = []
        if !Self.isValid(name: name) {
            found.append("name \(quoted(name))")
            name = id.description
        }
        found += addresses.filter { HostAddress($0) == nil }.map { "address \(quoted($0))" }
        addresses.removeAll { HostAddress($0) == nil }
        found += clientAddresses.filter { PeerPort($0) == nil }.map {
            "client address \(quoted($0))"
        }
        clientAddresses.removeAll { PeerPort($0) == nil }
        if let port = nodePort, !PeerPort.validPorts.contains(port) {
            found.append("node port \(port)")
            nodePort = nil
        }
        invalidValues = Array(found.prefix(8))
    }
}
