import GlusterModel
import Networks

/// An address that a node publishes, alone, with a port, and as the URL of an etcd member.
enum AddressTarget {
    static func seeds() -> [[UInt8]] {
        [
            "10.0.0.3", "10.0.0.3/24", "10.0.0.3:24007", " [FD00::3] ", "::ffff:10.0.0.3",
            "h3.example.net.", "https://[fd00::3]:2380",
        ].map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        let text = bytes.text
        // C strings end at the first zero byte.
        if !bytes.contains(0) {
            let isAddress = HostAddress(text).map { $0.kind != .name } ?? false
            check(isAddress == (IPAddress(text) != nil), "inet_pton agrees")
        }
        if let host = HostAddress(typed: text) {
            let place = PeerPort(host: host.description, port: 2_380)
            check(PeerPort(memberURL: "https://\(place)") == place, "it makes a valid URL")
        }
        if let place = PeerPort(text) ?? PeerPort(memberURL: text) {
            check(PeerPort(place.description) == place, "its text is read back")
        }
    }
}
