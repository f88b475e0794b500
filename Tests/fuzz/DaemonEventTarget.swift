@testable import StoreService

/// A datagram with an event of a GlusterFS process.
enum DaemonEventTarget {
    static func seeds() -> [[UInt8]] {
        [Array("1700000000 95 Usage=1.0MB;volume=gv0;path=/a".utf8)]
    }

    static func run(_ bytes: [UInt8]) {
        check(DaemonEvent(bytes)?.data["volume.name"] == nil, "it has none of our own keys")
    }
}
