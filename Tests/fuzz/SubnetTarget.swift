import Networks

/// A subnet as a user types it.
enum SubnetTarget {
    static func seeds() -> [[UInt8]] {
        ["10.0.1.0/24", "10.0.1.0/255.255.255.0", "fd00:1::/64", "::ffff:10.0.1.7", " 10.0.1.7 /0"]
            .map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        guard let subnet = try? Subnet(bytes.text) else { return }
        check((try? Subnet(subnet.description)) == subnet, "its text is read back")
        check(subnet.contains(subnet.address), "its first address is in it")
        check(subnet.length <= subnet.address.bytes.count * 8, "its length is possible")
    }
}
